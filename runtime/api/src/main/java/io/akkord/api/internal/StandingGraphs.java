package io.akkord.api.internal;

import io.akkord.api.Experimental;
import io.akkord.api.Graph;
import io.akkord.api.GraphFilter;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Names and creates the graphs that represent published results, scattered values, entities, schedules and streams.
 */
public final class StandingGraphs {

    /**
     * The output name of a published or scattered value, and the name of the signal that delivers a scattered value.
     */
    public static final String VALUE = "result";

    private static final String PUBLISHED = "published.";
    private static final String SCATTERED = "scattered.";
    private static final String ENTITY = "entity.";
    private static final String STREAM = "stream.";
    private static final Pattern ROUND = Pattern.compile(Pattern.quote(STREAM) + "([^.]+)\\.\\d{10}");
    private static final int LONGEST_SCHEDULE = 80;

    /** The id of a run is that of its schedule and a time. */
    private static final int MOST_SCHEDULE_BYTES = 96;

    private StandingGraphs() {}

    public static GraphId published(String name) {
        return GraphId.of(PUBLISHED + name);
    }

    /** Returns whether the graph id belongs to a published result. */
    public static boolean isPublished(String graph) {
        return graph.startsWith(PUBLISHED);
    }

    public static GraphId entity(String name) {
        return GraphId.of(ENTITY + name);
    }

    /** Returns whether the graph id belongs to an entity. */
    public static boolean isEntity(String graph) {
        return graph.startsWith(ENTITY);
    }

    /** Returns the id of the graph that stores the scattered value with the given hash. */
    public static GraphId scattered(String hash) {
        return new GraphId(SCATTERED + hash);
    }

    /** Returns whether the graph id belongs to a scattered value. */
    public static boolean isScattered(String graph) {
        return graph.startsWith(SCATTERED);
    }

    /** Returns the id prefix of a stream's graphs. Each id consists of this prefix and ten digits. */
    public static String ofStream(String name) {
        return STREAM + name + ".";
    }

    /** Returns the status of each retained graph of a stream, oldest first. */
    public static List<GraphStatus> rounds(Session session, String stream) {
        List<GraphStatus> rounds = listed(session, stream);
        // The newest may have submitted the next one and completed while they were listed.
        List<GraphStatus> before = List.of();
        while (!rounds.equals(before)
                && rounds.stream()
                        .skip(Math.max(0, rounds.size() - 1))
                        .anyMatch(newest -> newest.state() == GraphStatus.State.COMPLETED)) {
            before = rounds;
            rounds = listed(session, stream);
        }
        return rounds;
    }

    /**
     * Reassigns the open rounds of a stream, the oldest first, until no newer one appears. A round that is submitted after
     * that gets the values from the one before it.
     *
     * @return the status of the newest round
     * @throws GraphRejectedException if the stream is not running, or the change is refused
     */
    @Experimental
    public static GraphStatus reassignStream(Session session, String stream, Sharing change, String by) {
        Map<GraphId, GraphStatus> changed = new HashMap<>();
        while (true) {
            List<GraphStatus> rounds = rounds(session, stream);
            if (rounds.isEmpty()) {
                throw new GraphNotFoundException("there is no stream " + stream + "; start it");
            }
            GraphStatus newest = rounds.getLast();
            if (changed.containsKey(newest.id())) {
                return changed.get(newest.id());
            }
            if (newest.state().isFinal()) {
                throw new GraphRejectedException("stream " + stream
                        + " is not running; resume it first, or start it from a session that has the new values");
            }
            rounds.stream()
                    .filter(round -> !round.state().isFinal())
                    .forEach(round -> reassignRound(session.attach(round.id()), change, by)
                            .ifPresent(status -> changed.put(round.id(), status)));
        }
    }

    /** Reassigns one round of a stream. The result is empty if the round has ended meanwhile. */
    @Experimental
    public static Optional<GraphStatus> reassignRound(GraphHandle<?> round, Sharing change, String by) {
        try {
            return Results.await(round.reassign(change, by)
                    .thenApply(Optional::of)
                    .exceptionallyCompose(refused -> round.status()
                            .thenCompose(now -> now.state().isFinal()
                                    ? CompletableFuture.completedStage(Optional.empty())
                                    : CompletableFuture.failedStage(refused))));
        } catch (GraphNotFoundException deleted) {
            return Optional.empty();
        }
    }

    private static List<GraphStatus> listed(Session session, String stream) {
        return Results.await(session.graphs(GraphFilter.ALL.withPrefix(ofStream(stream)))).stream()
                .filter(round -> streamOf(round.id().value()).isPresent())
                .toList();
    }

    /** Returns the name of the stream that a graph belongs to, or empty for any other graph. */
    public static Optional<String> streamOf(String graph) {
        if (!graph.startsWith(STREAM)) {
            return Optional.empty();
        }
        return Optional.of(ROUND.matcher(graph)).filter(Matcher::matches).map(round -> round.group(1));
    }

    /** Returns whether a finished graph is retained until it is explicitly deleted. */
    public static boolean stays(String graph) {
        return isPublished(graph) || streamOf(graph).isPresent();
    }

    public static GraphId scatteredBy(Task<?> task) {
        if (ApiAccess.INSTANCE.awaited(task).orElse(null) instanceof Awaited.Result result
                && isScattered(result.graph().value())) {
            return result.graph();
        }
        throw new IllegalArgumentException(task + " is not a scattered value; pass the task that scatter returned");
    }

    /** Creates the graph of a scattered value if necessary, and returns whether the value may still have to be sent. */
    public static boolean openScattered(Session session, GraphId id) {
        return !Results.await(open(session, id, () -> session.submit(id.value(), Task.awaiting(VALUE, Object.class)))
                        .status())
                .state()
                .isFinal();
    }

    /** Creates the graph of a schedule if necessary, and returns its handle. */
    public static GraphHandle<Void> openSchedule(Session session, String name) {
        if (name.length() > LONGEST_SCHEDULE || GraphId.of(name).isTransient()) {
            throw new IllegalArgumentException("the schedule's name is \"" + name + "\"; it must have at most "
                    + LONGEST_SCHEDULE + " characters and must not start with ~");
        }
        int bytes = GraphId.of(name).value().getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MOST_SCHEDULE_BYTES) {
            throw new IllegalArgumentException("the schedule's id " + GraphId.of(name) + " has " + bytes
                    + " bytes in UTF-8; use a shorter name, so that it has at most " + MOST_SCHEDULE_BYTES);
        }
        return open(
                session, GraphId.of(name), () -> session.submit(name, ApiAccess.INSTANCE.awaiting(new Awaited.Runs())));
    }

    public static void publish(Session session, String name, Task<?> task) {
        GraphOptions options = GraphOptions.DEFAULT.withId(published(name).value());
        open(session, published(name), () -> session.submit(new Graph(Map.of(VALUE, task)), options));
    }

    /** Builds the graph that each run of a schedule executes. */
    public static Graph run(Function<Task<Instant>, Task<?>> run) {
        return Graph.of(run.apply(ApiAccess.INSTANCE.awaiting(new Awaited.RunTime())));
    }

    /** One that has failed or was cancelled begins anew; other work under the name is refused before anything is deleted. */
    private static <T> GraphHandle<T> open(Session session, GraphId id, Supplier<GraphHandle<T>> submission) {
        boolean isFutile = hasEndedBadly(session, id);
        GraphHandle<T> graph = submission.get();
        if (!isFutile) {
            return graph;
        }
        session.delete(id);
        return submission.get();
    }

    private static boolean hasEndedBadly(Session session, GraphId id) {
        try {
            GraphStatus.State state = Results.await(session.attach(id).status()).state();
            return state == GraphStatus.State.FAILED || state == GraphStatus.State.CANCELLED;
        } catch (GraphNotFoundException none) {
            return false;
        }
    }
}
