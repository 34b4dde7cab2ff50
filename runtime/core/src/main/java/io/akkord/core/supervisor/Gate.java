package io.akkord.core.supervisor;

import io.akkord.core.supervisor.event.StateWatcher;
import java.util.Optional;

/**
 * What some tasks wait for beside their inputs and a worker. Such a task is never dispatched ahead, and takes no slot while it waits.
 * As a watcher a gate is told what is appended, first all that there is, and of its own tasks when they become ready, are revived, and
 * when an attempt ends.
 */
interface Gate extends StateWatcher {

    /** Whether the task has to pass here; always the same for a task. */
    boolean guards(int task);

    /** Whether a task that it guards, and that is next, may be dispatched now. If not, {@link #drainOpened} has it when it may. */
    boolean lets(int task);

    /** Takes the tasks that were not let through, and are to be offered again. */
    int[] drainOpened();

    /** What tasks wait for here, for people; empty if none does. */
    Optional<String> waitsFor();
}
