package io.akkord.learn.data.internal;

import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Awaited;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Makes datasets: stores examples, counts them, and refuses those that nothing can be learnt from. */
public final class Intake {

    /** More classes than an evaluation takes, with a row or two each, are refused at once. */
    private static final int MOST_RARE_CLASSES = 2000;

    /** With many classes, segments are joined until a dataset holds about so many counts. */
    private static final int MOST_SEGMENT_COUNTS = 1 << 14;

    private static final int FEWEST_JOINED_SEGMENTS = 100;

    private final Session session;
    private final Layout layout;
    private final Target target;
    private final Optional<SplitKey> splitKey;

    /** @param target its classes are found */
    public Intake(Session session, Layout layout, Target target) {
        this(session, layout, target, Optional.empty());
    }

    /** @param splitKey if present, the partitions must be sorted by it and have segments */
    public Intake(Session session, Layout layout, Target target, Optional<SplitKey> splitKey) {
        this.splitKey = splitKey;
        this.session = session;
        this.layout = layout;
        this.target = target;
    }

    /** Of examples that this program has. They are {@linkplain Session#scatter scattered}: equal ones make an equal dataset. */
    public Dataset given(List<Examples> partitions) {
        List<Census> counted =
                partitions.stream().map(each -> Census.of(layout, target, each)).toList();
        return of(counted, Optional.empty(), i -> (Awaited.Result)
                ApiAccess.INSTANCE.awaited(session.scatter(partitions.get(i))).orElseThrow());
    }

    /** Of examples that tasks give. They are computed now, by the graph of this name, and stay as long as it does. */
    public Dataset computed(String graph, List<Task<Examples>> partitions) {
        List<Task<Stored>> all = IntStream.range(0, partitions.size())
                .mapToObj(i -> Stored.storing(layout, target, Integer.toString(i), partitions.get(i)))
                .toList();
        return computed(graph, Task.gather(all), none -> {});
    }

    /**
     * As {@link #computed(String, List)}, for a graph that finds out how many partitions there are.
     *
     * @param listener is told what was left out
     */
    public Dataset computed(String graph, Task<List<Stored>> partitions, Consumer<String> listener) {
        GraphHandle<List<Stored>> storing = session.submit(graph, partitions);
        try {
            List<Stored> all = storing.await();
            all.forEach(each -> each.leftOut().forEach(listener));
            Dataset data = of(
                    all.stream().map(Stored::census).toList(),
                    all.stream().findFirst().flatMap(Stored::mergedColumns),
                    i -> new Awaited.Result(storing.id(), all.get(i).key(), Examples.class.getName()));
            return splitKey.isPresent() ? segmented(data, all) : data;
        } catch (LearnException | TaskFailedException refused) {
            // Whoever mends the data and tries again must not be given the same refusal from the journal.
            session.delete(storing.id());
            throw refused;
        }
    }

    private Dataset of(List<Census> counted, Optional<List<String>> mergedColumns, IntFunction<Awaited.Result> places) {
        first(counted, Census::flaw).ifPresent(flaw -> {
            throw new LearnException(flaw);
        });
        List<Census> filled = counted.stream().filter(each -> each.count() > 0).toList();
        Target found = DataAccess.INSTANCE.among(
                target,
                filled.stream()
                        .flatMap(each -> each.classes().keySet().stream())
                        .toList());
        if (filled.isEmpty() && counted.stream().anyMatch(each -> each.ignored().isPresent())) {
            throw new LearnException("all rows have the weight 0; give some of them a weight above 0");
        }
        requireRows(filled);
        Optional<String> unlearnable = unlearnable(filled, found);
        List<Partition> partitions = IntStream.range(0, counted.size())
                .filter(i -> counted.get(i).count() > 0)
                .mapToObj(i -> partition(places.apply(i), counted.get(i), found))
                .toList();
        return new Dataset(
                layout,
                found,
                partitions,
                List.of(),
                first(counted, Census::gap),
                filled.getFirst().isWeighted(),
                splitKey,
                unlearnable,
                mergedColumns,
                false);
    }

    private static Dataset segmented(Dataset data, List<Stored> all) {
        List<Stored> filled =
                all.stream().filter(each -> each.census().count() > 0).toList();
        int last = filled.stream()
                .flatMap(each -> each.segments().orElseThrow().stream())
                .mapToInt(Segment::index)
                .max()
                .orElseThrow();
        boolean hasGap = DataAccess.INSTANCE.splitKey(data).orElseThrow().gap() > 0;
        int factor = 1
                + last
                        / Math.max(
                                FEWEST_JOINED_SEGMENTS,
                                MOST_SEGMENT_COUNTS / DataAccess.INSTANCE.strata(data.target()));
        return DataAccess.INSTANCE.withPartitions(
                data,
                IntStream.range(0, filled.size())
                        .mapToObj(i -> data.partitions()
                                .get(i)
                                .withSegments(Optional.of(PackedSegments.of(
                                        DataAccess.INSTANCE.strata(data.target()),
                                        hasGap,
                                        Segment.joined(segments(filled.get(i), data.target()), factor))))),
                data.isWeighted());
    }

    /** Returns the segments with a count for each class of the whole dataset. */
    private static Stream<Segment> segments(Stored stored, Target found) {
        List<String> own = stored.census().classes().keySet().stream().sorted().toList();
        List<Integer> places = found.hasClasses()
                ? found.classes().stream()
                        .map(name -> Collections.binarySearch(own, name))
                        .toList()
                : List.of(0);
        return stored.segments().orElseThrow().stream()
                .map(each -> each.with(places.stream()
                        .map(place -> place < 0 ? 0 : each.rows().get(place))
                        .toList()));
    }

    private static Partition partition(Awaited.Result place, Census census, Target found) {
        List<Integer> rows = found.hasClasses()
                ? found.classes().stream()
                        .map(name -> census.classes().getOrDefault(name, 0))
                        .toList()
                : List.of(census.count());
        return new Partition(place.graph().value(), place.key(), census.digest(), List.of(), rows);
    }

    private static void requireRows(List<Census> filled) {
        if (filled.isEmpty()) {
            throw new LearnException("the data has no rows");
        }
        Census first = filled.getFirst();
        if (filled.stream().anyMatch(each -> each.isWeighted() != first.isWeighted())) {
            throw new LearnException("some partitions have weights and others have none; give them for all rows");
        }
    }

    private static Optional<String> unlearnable(List<Census> filled, Target found) {
        double label = filled.getFirst().most();
        if (found.kind() == Target.Kind.NUMBER
                && filled.stream().allMatch(each -> each.least() == label && each.most() == label)) {
            return Optional.of(DataAccess.INSTANCE.constant(found, Double.toString(label)));
        }
        long count = filled.stream().mapToLong(Census::count).sum();
        int classes = found.classes().size();
        if (classes <= Math.max(100, count / 2)) {
            return Optional.empty();
        }
        String reason = "the label \"" + found.name() + "\" has " + classes + " classes in " + count
                + " rows; if it is a quantity, give it as a number";
        if (classes > MOST_RARE_CLASSES) {
            throw new LearnException(reason);
        }
        return Optional.of(reason);
    }

    private Optional<String> first(List<Census> counted, Function<Census, Optional<Census.Finding>> kind) {
        long before = 0;
        for (Census census : counted) {
            Optional<Census.Finding> finding = kind.apply(census);
            if (finding.isPresent()) {
                // The number of a sorted row would not be the one that it has in the user's table.
                String place = splitKey.isPresent()
                        ? "a row"
                        : "row " + (before + finding.get().row() + 1);
                return Optional.of(finding.get().describe(place));
            }
            before += census.count() + census.ignored().orElse(0);
        }
        return Optional.empty();
    }
}
