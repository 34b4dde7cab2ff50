package io.akkord.api;

import java.io.Serializable;

/**
 * Represents a function that a task calls. An operation is sent to workers by name. It can be a reference to a static
 * method, a constructor or an unbound instance method. It can also be a record that implements one of the
 * subinterfaces, or a lambda that captures only values that Akkord can serialize.
 *
 * <p>This interface extends {@link Serializable} only so that the compiler retains the method name. Akkord never uses
 * Java serialization.
 *
 * <p>An operation is assumed to be pure unless its task is marked {@link Task#impure()} or {@link Task#effect()}. A
 * pure operation may run more than once, and may start before its inputs are recorded. Changes that an operation makes
 * to its arguments are not visible to other tasks.
 */
public sealed interface Operation extends Serializable
        permits Operation0,
                Operation1,
                Operation2,
                Operation3,
                Operation4,
                Operation5,
                Operation6,
                Operation7,
                Operation8 {}
