/**
 * The protocol of a supervisor around its scheduler: when it decides, commits, passivates its graph and stops. For
 * the thread of the supervisor.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.supervisor.lifecycle;
