package io.akkord.core.supervisor;

import io.akkord.core.supervisor.state.GraphView;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says why a graph that has not ended does not move, as far as its supervisor knows. */
public final class StallReason {
    /** Begins a worker's reason if it waits for a user's file. */
    public static final String FILE_SERVER = "the server of ";

    private static final int NAMED = 5;

    private final GraphView state;
    private final WorkerSessions sessions;
    private final SchedulerSettings settings;

    public StallReason(GraphView state, WorkerSessions sessions, SchedulerSettings settings) {
        this.state = state;
        this.sessions = sessions;
        this.settings = settings;
    }

    /**
     * Empty if nothing is known to be in the way.
     *
     * @param missing ids of workers that are waited for because the journal says that they have something
     */
    public Optional<String> reason(List<String> missing) {
        if (!state.isSubmitted()) {
            return Optional.of(
                    "the submission is incomplete; the client must send the remaining parts or submit the graph"
                            + " again");
        }
        if (state.unfinished() == 0 && state.counts().reruns() == 0) {
            return Optional.empty();
        }
        if (!missing.isEmpty()) {
            return Optional.of("waits for " + named(missing)
                    + ", which had tasks of this graph when the coordinator stopped; the wait ends "
                    + settings.adoptionGraceNanos() / 1_000_000_000L + " s after the coordinator's start");
        }
        if (sessions.all().isEmpty()) {
            return Optional.of("no worker is registered; start one with: akkord node --role worker --join HOST:PORT");
        }
        return sessions.adoptedCount() == 0 ? Optional.of(unanswered()) : Optional.empty();
    }

    /** Why a worker is repeating an access to the checkpoint store, or to the server of a task's files. */
    public Optional<String> storeWait() {
        for (WorkerSession session : sessions.used()) {
            if (!session.storeWait.isEmpty()) {
                String store = session.storeWait.startsWith(FILE_SERVER) ? "a file" : "the checkpoint store";
                return Optional.of("waits for " + store + " on " + session.info.node() + ": " + session.storeWait
                        + ". The graph resumes when the store can be used");
            }
        }
        return Optional.empty();
    }

    private String unanswered() {
        return "waits for " + named(ids(sessions.all())) + " to report "
                + (sessions.all().size() == 1 ? "its" : "their") + " tasks and results";
    }

    /** Why all workers go slowly; said only if nothing stands in the way that will not pass by itself. */
    public Optional<String> fullMemory() {
        if (sessions.used().size() < sessions.all().size()) {
            return Optional.empty();
        }
        for (WorkerSession session : sessions.all()) {
            if (session.adopted && !session.executing.paused()) {
                return Optional.empty();
            }
        }
        List<WorkerSession> adopted =
                sessions.all().stream().filter(session -> session.adopted).toList();
        boolean isDone = state.unfinished() == 0 && state.counts().reruns() == 0;
        return !isDone && !adopted.isEmpty()
                ? Optional.of(
                        "results fill the memory of " + named(ids(adopted)) + ", so each worker runs one task at a "
                                + "time; add workers, or raise akkord.worker.memory-limit")
                : Optional.empty();
    }

    private static List<String> ids(Collection<WorkerSession> of) {
        return of.stream().map(session -> session.info.workerId()).toList();
    }

    private static String named(List<String> ids) {
        String some = ids.stream().limit(NAMED).collect(Collectors.joining(", "));
        String more = ids.size() > NAMED ? " and " + (ids.size() - NAMED) + " more" : "";
        return (ids.size() == 1 ? "worker " : ids.size() + " workers: ") + some + more;
    }
}
