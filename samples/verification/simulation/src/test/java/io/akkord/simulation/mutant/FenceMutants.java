package io.akkord.simulation.mutant;

import io.akkord.core.liveness.Roster;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.protocol.LocalPeerFrame;
import io.akkord.core.protocol.LocalSupervisorFrame;
import io.akkord.core.protocol.LocalWorkerFrame;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.Mutant;
import io.akkord.simulation.cluster.Seams;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** Bugs in what keeps the outdated out, and in leases. */
final class FenceMutants {

    private FenceMutants() {}

    static List<Mutant> all() {
        return List.of(
                open(
                        "old-epoch-at-worker",
                        "frames of an earlier supervisor are taken",
                        LocalSupervisorFrame.class,
                        LocalSupervisorFrame::graph,
                        LocalSupervisorFrame::epoch),
                open(
                        "old-epoch-at-supervisor",
                        "reports to an earlier supervisor are taken",
                        LocalWorkerFrame.class,
                        LocalWorkerFrame::workerId,
                        LocalWorkerFrame::epoch),
                new Mutant("old-incarnation-at-peer", "frames for earlier incarnations are taken", AnyIncarnation::new),
                new Mutant("stale-attempt", "completions count whatever their attempt", StaleAttempt::new),
                new Mutant("skipped-lease", "leases never end", () -> new Seams() {
                    @Override
                    public boolean endsLeases() {
                        return false;
                    }
                }),
                new Mutant(
                        "late-registry",
                        "the scheduler is told of the workers before the last change",
                        LateRegistry::new));
    }

    /** A frame of an earlier generation passes as one of the latest that has arrived from its sender. */
    private static <T> Mutant open(
            String name, String what, Class<T> type, Function<T, String> sender, ToLongFunction<T> generation) {
        return new Mutant(name, what, () -> new Seams() {
            private final Map<List<String>, T> latest = new HashMap<>();

            @SuppressWarnings("unchecked")
            @Override
            public <F> F arrives(String receiver, F original) {
                if (!type.isInstance(original)) {
                    return original;
                }
                T frame = type.cast(original);
                T newest = latest.merge(
                        List.of(receiver, sender.apply(frame)),
                        frame,
                        (before, now) -> generation.applyAsLong(before) > generation.applyAsLong(now) ? before : now);
                return (F) Frame.of(receiver, frame).addressedAs(newest);
            }
        });
    }

    private static final class AnyIncarnation extends Seams {
        private final Map<String, Long> latest = new HashMap<>();

        @Override
        public Roster published(Roster roster) {
            roster.workers().forEach(worker -> latest.put(worker.workerId(), worker.incarnation()));
            return roster;
        }

        @Override
        @SuppressWarnings("unchecked")
        public <F> F arrives(String receiver, F original) {
            return original instanceof LocalPeerFrame frame
                    ? (F) new LocalPeerFrame(
                            frame.fromWorkerId(),
                            frame.fromIncarnation(),
                            latest.merge(receiver, frame.toIncarnation(), Math::max),
                            frame.replyTo(),
                            frame.number(),
                            frame.payload(),
                            frame.acknowledged())
                    : original;
        }
    }

    private static final class StaleAttempt extends Seams {
        private final Map<Integer, Integer> latest = new HashMap<>();

        @Override
        public List<GraphEvent> written(List<GraphEvent> events) {
            for (GraphEvent event : events) {
                if (event instanceof GraphEvent.TasksDispatched sent) {
                    IntStream.range(0, sent.tasks().length)
                            .forEach(i -> latest.put(sent.tasks()[i], sent.attempts()[i]));
                }
            }
            return events;
        }

        @Override
        public <F> F arrives(String receiver, F original) {
            Frame frame = Frame.of(receiver, original);
            return frame.with(frame.messages().stream().map(this::asLatest).toList())
                    .addressedAs(original);
        }

        private Object asLatest(Object message) {
            if (message instanceof ToSupervisor.Completed done) {
                Completions all = done.completions();
                int[] attempts = Arrays.stream(all.tasks())
                        .map(task -> latest.getOrDefault(task, 1))
                        .toArray();
                return new ToSupervisor.Completed(Columns.with(all, attempts, all.digests(), all.places()));
            }
            return message;
        }
    }

    private static final class LateRegistry extends Seams {
        private Roster before = Roster.EMPTY;

        @Override
        public Roster published(Roster roster) {
            Roster told = before;
            before = roster;
            return told;
        }
    }
}
