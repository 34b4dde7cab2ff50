package io.akkord.core.message;

/** When a replay has to tell its supervisor that it has left out earlier calls. */
public enum ReplayCheck {
    /** Never, because the task's completion is recorded and it can make no new call. */
    NEVER,
    /** Once for each call that it leaves out. */
    ONCE,
    /** Before each new call, because an operator's permission to go on holds for one call only. */
    ALWAYS
}
