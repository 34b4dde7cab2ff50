package io.akkord.core.await;

import io.akkord.api.GraphId;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.StandingGraphs;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What is the same of waiting in every session: when a timer is due, and what people are told. */
public final class WaitRules {

    /** Signals that a graph keeps while no task takes them. */
    public static final int MOST_UNTAKEN = 10_000;

    private WaitRules() {}

    /**
     * When a wait that begins now is over at the latest; empty if it has no such time.
     *
     * @param runMillis when the graph was due, if it is a run of a schedule
     */
    public static Optional<Long> dueMillis(Awaited awaited, long nowMillis, long runMillis) {
        if (awaited instanceof Awaited.Delay delay) {
            return Optional.of(nowMillis + delay.length().toMillis());
        }
        if (awaited instanceof Awaited.Time time) {
            return Optional.of(time.instant().toEpochMilli());
        }
        if (awaited instanceof Awaited.Signal signal) {
            return signal.limit().map(limit -> nowMillis + limit.toMillis());
        }
        return awaited instanceof Awaited.RunTime ? Optional.of(runMillis) : Optional.empty();
    }

    /** What follows "waits", for people. */
    public static String describe(Awaited awaited, Optional<Long> dueMillis) {
        Optional<String> until = dueMillis.map(millis -> "until " + Instant.ofEpochMilli(millis));
        if (awaited instanceof Awaited.Signal signal) {
            return "for the signal \"" + signal.name() + "\""
                    + until.map(text -> ", " + text).orElse("");
        }
        if (awaited instanceof Awaited.Result result) {
            return "for " + named(result);
        }
        return until.orElse(awaited instanceof Awaited.Runs ? "for the times of its schedule" : "for a timer");
    }

    public static String named(Awaited.Result result) {
        return "\"" + result.key() + "\" of graph " + result.graph();
    }

    /**
     * Why a graph does not take a signal; empty if it does.
     *
     * @param types names of the value's class, and behind it of all that this extends
     * @param taker what the task waits for that would get it now
     * @param untaken signals that the graph keeps already
     */
    public static Optional<String> refusal(
            boolean ended, List<String> types, Optional<Awaited.Signal> taker, int untaken) {
        if (ended) {
            return Optional.of("the graph has ended and no longer accepts signals; submit a new graph");
        }
        if (taker.isEmpty() && untaken >= MOST_UNTAKEN) {
            return Optional.of("the graph has " + untaken
                    + " unread signals, which is the limit; check their names, or send this one later");
        }
        return taker.filter(signal -> !fits(types, signal.type()))
                .map(signal -> "the signal \"" + signal.name() + "\" is a " + types.getFirst()
                        + ", and the graph waits for a " + signal.type() + "; send one of that type");
    }

    /**
     * Whether a value is of the type that a task waits for. A collection travels by its elements, so any list, set or map of the
     * JDK stands for the others of its kind.
     *
     * @param types names of the value's class and of all that this extends; empty if they are not known, and then all fits
     */
    public static boolean fits(List<String> types, String wanted) {
        boolean isMap = types.contains(Map.class.getName());
        String kind = isMap ? "Map" : types.contains(Set.class.getName()) ? "Set" : "List";
        return types.isEmpty()
                || types.contains(wanted)
                || ((isMap || types.contains(Collection.class.getName()))
                        && wanted.startsWith("java.util.")
                        && wanted.endsWith(kind));
    }

    /** What the reader of a result is told where there is no such graph. */
    public static String unknown(GraphId graph) {
        if (StandingGraphs.isScattered(graph.value())) {
            return "the value " + graph
                    + " was released, not used for a week, or scattered elsewhere; scatter it again";
        }
        return "there is no graph " + graph + "; " + (StandingGraphs.isPublished(graph.value()) ? "publish" : "submit")
                + " it before the graph that reads it";
    }

    /** What a graph is told that names itself. */
    public static String itself(Awaited.Result result) {
        return named(result) + " belongs to the same graph that waits for it; use the task itself as the input";
    }
}
