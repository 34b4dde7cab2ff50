package io.akkord.api;

import io.akkord.api.internal.UnicodeText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** For runtimes: what a task of kind {@link Task.Kind#AWAIT} waits for. Programs use the methods of {@link Task} that make one. */
public sealed interface Awaited {

    /** So much time has passed since the task's input was there; without one, since the task joined its graph. */
    record Delay(Duration length) implements Awaited {
        public Delay {
            length = checkedLength(length);
        }
    }

    /** The clock has reached this. */
    record Time(Instant instant) implements Awaited {
        public Time {
            if (Math.abs(instant.getEpochSecond()) > TimeUnit.DAYS.toSeconds(365 * 8000)) {
                throw new IllegalArgumentException("the time is " + instant + "; give one within 8,000 years of 1970");
            }
        }
    }

    /**
     * Somebody has sent the graph a signal.
     *
     * @param type name of the class that its value must have
     * @param limit after which there is none; empty to wait for ever
     */
    record Signal(String name, String type, Optional<Duration> limit) implements Awaited {
        public Signal {
            requireName(name);
            limit = limit.map(Awaited::checkedLength);
        }

        /** The name, if a signal can have it. */
        public static String requireName(String name) {
            if (name.isEmpty() || name.length() > 200 || !UnicodeText.isWellFormed(name)) {
                throw new IllegalArgumentException(
                        "the signal's name is \"" + name + "\"; give 1 to 200 whole characters");
            }
            return name;
        }
    }

    /**
     * Another graph has a durable result.
     *
     * @param type name of the class that it must have
     */
    record Result(GraphId graph, String key, String type) implements Awaited {
        public Result {
            UnicodeText.requireWellFormed("the key", key);
        }
    }

    /** Nothing: in a run of a schedule, the value is the time at which the run was due. */
    record RunTime() implements Awaited {}

    /** What never comes: the one task of a graph that is a schedule. */
    record Runs() implements Awaited {}

    /** A negative time is that until a deadline which has just passed, and it is over at once. */
    private static Duration checkedLength(Duration length) {
        if (length.toDays() > 365_000) {
            throw new IllegalArgumentException("the time to wait is " + length + "; give at most a thousand years");
        }
        return length.isNegative() ? Duration.ZERO : length;
    }
}
