package io.akkord.core.coordination;

import java.util.List;

/** A fact of the {@link Arbiter}. Times are milliseconds since 1970. */
public sealed interface CoordinationEvent {

    /** The first fact of each life: whoever wrote before is not to write any more. Tokens go on above {@code token}. */
    record CoordinationStarted(long epoch, String node, long token) implements CoordinationEvent {}

    /** Nothing before counts; the facts of the same write say again what does. */
    record CoordinationRestated(long epoch, String node, long token) implements CoordinationEvent {}

    /** @param version requests before this one are late */
    record LeaseBegun(String owner, long lease, long version) implements CoordinationEvent {}

    /** All that the owner held is free, and its answers are forgotten. */
    record LeaseEnded(String owner) implements CoordinationEvent {}

    /** @param holds the places that the ask has from now on */
    record AskAnswered(String owner, long version, Answer answer, List<Need> holds) implements CoordinationEvent {}

    /** The owner has the answer, and gives back what it held by it. */
    record AskForgotten(String owner, long version, long ask) implements CoordinationEvent {}

    /** A try has begun, at this time or before. */
    record RateUsed(String counter, long millis, long periodMillis) implements CoordinationEvent {}

    /** @param value empty for none */
    record VariableSet(String name, byte[] value) implements CoordinationEvent {}

    record ItemPut(String queue, byte[] value) implements CoordinationEvent {}

    record ItemTaken(String queue) implements CoordinationEvent {}
}
