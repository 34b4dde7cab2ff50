/**
 * The truth about one graph: what follows from its events. {@link io.akkord.core.supervisor.state.EventAppliers} has a case for
 * each of them. Whoever decides reads a {@link io.akkord.core.supervisor.state.GraphView}; what changes the truth is not
 * visible outside of this package but for {@link io.akkord.core.supervisor.state.GraphState}. For one thread.
 */
@NullMarked
package io.akkord.core.supervisor.state;

import org.jspecify.annotations.NullMarked;
