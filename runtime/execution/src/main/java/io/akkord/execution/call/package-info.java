/**
 * Bodies that ask their own graph to compute tasks: their session, and how they wait without a slot. For workers and inline sessions;
 * each class says which threads may enter it.
 */
@NullMarked
package io.akkord.execution.call;

import org.jspecify.annotations.NullMarked;
