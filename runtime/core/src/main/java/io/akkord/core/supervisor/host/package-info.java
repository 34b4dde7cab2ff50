/**
 * What a supervisor needs from whoever hosts it: an actor, the simulator or an inline session. Unless a method says
 * otherwise, it is called on the thread of the supervisor.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.supervisor.host;
