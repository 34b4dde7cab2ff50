/**
 * Answers the requests of clients and operators, and keeps the entry of the graph in the catalogue. For the thread of
 * the supervisor.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.supervisor.requests;
