package io.akkord.api.internal;

import io.akkord.api.GraphId;
import io.akkord.api.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Describes the event that a task of kind {@link Task.Kind#AWAIT} waits for. Applications use factory methods such as {@link Task#after} instead.
 */
public sealed interface Awaited {

    /**
     * Waits for a delay that starts when the task's input is available. Without an input, the delay starts when the
     * task is added to its graph.
     *
     * @param length the length of the delay, at most 1,000 years
     */
    record Delay(Duration length) implements Awaited {
        /** Creates a delay. A negative length is treated as zero. */
        public Delay {
            length = checkedLength(length);
        }
    }

    /**
     * Waits until the coordinator's clock reaches a point in time.
     *
     * @param instant the time at which the wait ends
     */
    record Time(Instant instant) implements Awaited {
        /** Creates a wait for an instant, which must be within 8,000 years of 1970. */
        public Time {
            if (Math.abs(instant.getEpochSecond()) > TimeUnit.DAYS.toSeconds(365 * 8000)) {
                throw new IllegalArgumentException(
                        "the time is " + instant + "; it must be within 8,000 years of 1970");
            }
        }
    }

    /**
     * Waits until the graph receives a signal.
     *
     * @param name the name of the signal
     * @param type the name of the class that the signal's value must have
     * @param limit the timeout, or empty to wait indefinitely
     */
    record Signal(String name, String type, Optional<Duration> limit) implements Awaited {
        /** Creates a wait for a signal, and validates the name and the timeout. */
        public Signal {
            requireName(name);
            limit = limit.map(Awaited::checkedLength);
        }

        /**
         * Validates a signal name and returns it.
         *
         * @throws IllegalArgumentException unless the name has 1 to 200 characters and is valid Unicode
         */
        public static String requireName(String name) {
            if (name.isEmpty() || name.length() > 200 || !UnicodeText.isWellFormed(name)) {
                throw new IllegalArgumentException("the signal's name is \"" + name
                        + "\"; it must have 1 to 200 characters and no unpaired surrogate");
            }
            return name;
        }
    }

    /**
     * Waits for a durable result of another graph.
     *
     * @param graph the graph that produces the result
     * @param key the task key or output name of the result
     * @param type the name of the class that the result must have
     */
    record Result(GraphId graph, String key, String type) implements Awaited {
        /** Creates a wait for a result whose key must be valid Unicode. */
        public Result {
            UnicodeText.requireWellFormed("the key", key);
        }
    }

    /** Provides the time at which a run of a schedule was due, without waiting. */
    record RunTime() implements Awaited {}

    /** Waits indefinitely. This wait is the only task of the graph that represents a schedule. */
    record Runs() implements Awaited {}

    /** A negative time is that until a deadline which has just passed, and it is over at once. */
    private static Duration checkedLength(Duration length) {
        if (length.toDays() > 365_000) {
            throw new IllegalArgumentException(
                    "the time to wait is " + length + "; it must be at most a thousand years");
        }
        return length.isNegative() ? Duration.ZERO : length;
    }
}
