/**
 * The protocol around the scheduler. {@link io.akkord.core.supervisor.host.Supervisor} answers clients and operators, takes
 * signals and the results of other graphs, keeps the graph's entry in the catalogue, and says when to decide, commit, passivate
 * and stop. {@link io.akkord.core.supervisor.host.SupervisorHost} is what it needs from an actor, the simulator or an inline
 * session. Unless a method says otherwise, it is called on the thread of the supervisor.
 */
@org.jspecify.annotations.NullMarked
package io.akkord.core.supervisor.host;
