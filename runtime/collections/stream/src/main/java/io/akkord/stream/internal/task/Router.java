package io.akkord.stream.internal.task;

import io.akkord.api.Operation1;
import io.akkord.api.Parts;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.job.Edge;
import io.akkord.stream.internal.operator.KeyedOperator;
import io.akkord.stream.internal.operator.Values;
import io.akkord.stream.internal.plan.Step;
import io.akkord.stream.internal.state.StateKey;
import io.akkord.stream.internal.time.Event;
import io.akkord.stream.internal.time.Position;
import io.akkord.stream.internal.time.Watermark;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.StreamException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Passes the records of one task along the edges of its stage. On each edge, a record counts with all that is made of it or not at all. */
final class Router {
    private final Routing routing;
    private final DropCounter drops;
    private final List<Route> routes = new ArrayList<>();

    Router(Routing routing, List<Map<?, ?>> tables, DropCounter drops) {
        this.routing = routing;
        this.drops = drops;
        Map<String, Map<?, ?>> named = new HashMap<>();
        IntStream.range(0, tables.size())
                .forEach(i -> named.put(routing.tables().get(i), tables.get(i)));
        for (Edge edge : routing.edges()) {
            Route route = edge instanceof Edge.ToOperator to ? new ToOperator(to) : new ToSink(edge);
            for (int step = edge.steps().size() - 1; step >= 0; step--) {
                route.first = edge.steps().get(step).open(route.first, named);
            }
            routes.add(route);
        }
    }

    /** The result of a task that has had no records. */
    static Parts<Object> nothing(Routing routing, Object outcome) {
        List<Object> parts = new ArrayList<>(List.of(Dropped.sum(List.of()), outcome));
        parts.addAll(Collections.nCopies(
                routing.edges().stream().mapToInt(routing::width).sum(), List.of()));
        return Parts.of(parts);
    }

    /**
     * @param record may be changed by the first edge
     * @param copies gives each further edge a record of its own
     */
    void pass(Position position, long time, Object record, Callable<Object> copies, Origin origin) throws Exception {
        long closedEnd = Watermark.END;
        Exception failure = null;
        for (int i = 0; i < routes.size(); i++) {
            Route route = routes.get(i);
            route.made.clear();
            try {
                route.first.accept(i == 0 ? record : copies.call());
            } catch (Exception e) {
                failure = failure == null || e instanceof StreamException || Outages.isOfNetwork(e) ? e : failure;
                continue;
            }
            closedEnd = Math.min(closedEnd, route.send(position, time, origin));
        }
        if (failure != null) {
            drops.poison(origin, failure);
        }
        if (closedEnd <= position.time()) {
            long end = closedEnd;
            boolean wasIdle = origin instanceof Origin.Read read && end > read.ownWatermark();
            drops.late(
                    origin,
                    () -> (wasIdle ? Dropped.AFTER_IDLENESS + "; " : "") + "its time is " + Instant.ofEpochMilli(time)
                            + ", and it is missing from every window that had closed, starting with the window"
                            + " that took records until " + Instant.ofEpochMilli(end)
                            + ", because it was " + (position.time() - time) + " ms behind the watermark");
        }
    }

    Parts<Object> result(Object outcome) {
        List<Object> parts = new ArrayList<>(List.of(drops.total(), outcome));
        for (Route route : routes) {
            route.flush();
            parts.addAll(route.partitions);
        }
        return Parts.of(parts);
    }

    private static Object own(@Nullable Object value, String what) {
        if (value == null) {
            throw new IllegalArgumentException("a " + what + " is null; filter such records out, or use an Optional");
        }
        return Values.copy(value);
    }

    private abstract class Route {
        final List<List<Object>> partitions;

        /** What the steps have made of the current record. */
        final List<Object> made = new ArrayList<>();

        Step.Next first = this::collect;

        Route(Edge edge) {
            this.partitions = Stream.<List<Object>>generate(ArrayList::new)
                    .limit(routing.width(edge))
                    .toList();
        }

        abstract void collect(Object record) throws Exception;

        /** Sends what was made, and returns the end of its first window. */
        abstract long send(Position position, long time, Origin origin) throws Exception;

        void flush() {}
    }

    private final class ToSink extends Route {
        final OutputRecords.Builder read = new OutputRecords.Builder();

        ToSink(Edge edge) {
            super(edge);
        }

        @Override
        void collect(Object record) {
            made.add(own(record, "record"));
        }

        @Override
        long send(Position position, long time, Origin origin) {
            if (time >= routing.since()) {
                for (Object record : made) {
                    if (origin instanceof Origin.Keyed keyed) {
                        partitions.getFirst().add(new Event(position, time, 0, keyed.key(), record));
                    } else {
                        read.addRead(
                                record,
                                time,
                                position.rank(),
                                ((Origin.Read) origin).raw().offset());
                    }
                }
            }
            return Watermark.END;
        }

        @Override
        void flush() {
            if (!read.isEmpty()) {
                partitions.getFirst().add(read.build());
            }
        }
    }

    private final class ToOperator extends Route {
        final Edge.ToOperator edge;
        final Operation1<Object, Object> key;
        final Operation1<Object, Object> value;
        final KeyedOperator.Sender sender;

        ToOperator(Edge.ToOperator edge) {
            super(edge);
            this.edge = edge;
            this.key = edge.key().get();
            this.value = edge.value().get();
            this.sender = edge.operator()
                    .sender(
                            edge.stage(),
                            event -> partitions
                                    .get(StateKey.partitionOf(event.key(), partitions.size()))
                                    .add(event));
        }

        @Override
        void collect(Object record) throws Exception {
            made.add(own(key.apply(record), "key"));
            made.add(own(value.apply(record), "value"));
        }

        @Override
        long send(Position position, long time, Origin origin) throws Exception {
            for (int i = 0; i < made.size(); i += 2) {
                sender.add(
                        new Event(
                                position.along(edge.stage(), edge.input()),
                                time,
                                edge.side(),
                                made.get(i),
                                made.get(i + 1)),
                        () -> routing.keepsDropped()
                                ? Optional.of(origin.describe(SetAside.Kind.LATE, ""))
                                : Optional.empty());
            }
            return made.isEmpty() || time == position.time()
                    ? Watermark.END
                    : edge.operator().firstWindowEnd(time);
        }

        @Override
        void flush() {
            sender.flush();
        }
    }
}
