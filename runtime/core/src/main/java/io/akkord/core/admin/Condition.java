package io.akkord.core.admin;

import io.akkord.api.GraphStatus;

/** What a graph that has not ended does, or waits for. */
public enum Condition {
    /** Nothing holds it up. */
    NONE,
    /** Tasks wait for a time, a signal, another graph or a limit, as the program wants, and none runs. */
    WAITING,
    /** No task is dispatched: an operator has paused it, a coordinator's disk is full, or the program that was its cluster has ended. */
    PAUSED,
    /** The workers have other code than it was submitted with. */
    WAITS_FOR_CODE,
    /** There is no worker, none that may run some task, those that had a part of it are not back, or one waits for the checkpoint store. */
    WAITS_FOR_WORKERS;

    /** Whether somebody may have to do something. */
    public boolean needsAttention() {
        return this != NONE && this != WAITING;
    }

    /** What a graph in this condition is said to be: its state, unless something holds it up. */
    public String orElse(GraphStatus.State state) {
        return this == NONE ? state.name() : word();
    }

    /** As commands and logs write it. */
    public String word() {
        return name().replace('_', '-');
    }
}
