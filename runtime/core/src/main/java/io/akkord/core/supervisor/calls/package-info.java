/** Decides on the calls that bodies make to their graph, and on their replays. For the scheduler's thread. */
@NullMarked
package io.akkord.core.supervisor.calls;

import org.jspecify.annotations.NullMarked;
