package io.akkord.api.internal;

/** For runtimes: how a task decides between the outcomes of its inputs. Programs use the methods of {@link io.akkord.api.Task} that make one. */
public enum Choice {
    /** See {@link io.akkord.api.Task#first}. */
    FIRST,
    /** See {@link io.akkord.api.Task#within}. The second input is the timer. */
    WITHIN,
    /** See {@link io.akkord.api.Task#recover}. The second input is the name of the exception's class. */
    RECOVER,
    /** See {@link io.akkord.api.Task#onCancel}. */
    ON_CANCEL
}
