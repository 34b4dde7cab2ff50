package io.akkord.stream.internal.job;

import io.akkord.stream.connect.Sink;
import io.akkord.stream.internal.plan.Step;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * All that a stream does.
 *
 * @param stages each comes after those that feed it
 * @param outputs the main sink comes first, and has the empty name
 */
public record Job(List<Stage> stages, List<Output> outputs, Settings settings) {

    /** @param name is appended to the stream's series to make that of the sink */
    public record Output(String name, Sink<Object> sink) {
        public static final String DEAD_LETTERS = "-aside";

        /** Names an output as its user knows it. */
        public static String describe(String name) {
            return switch (name) {
                case "" -> "the main sink";
                case DEAD_LETTERS -> "the dead letter sink";
                default -> "the sink " + name.substring(1);
            };
        }
    }

    /** An edge, by the index of its stage and its own index there. */
    public record Link(int stage, int edge) {}

    public Job withSettings(Settings other) {
        return new Job(stages, outputs, other);
    }

    /** The outputs, and last that of the dead letters if there is one. */
    @SuppressWarnings("unchecked") // it only gets the records that were set aside
    public List<Output> allOutputs() {
        return Stream.concat(
                        outputs.stream(),
                        settings.rules().aside().stream()
                                .map(sink -> new Output(Output.DEAD_LETTERS, (Sink<Object>) sink)))
                .toList();
    }

    /** The stages of one kind by their indexes. */
    public <S extends Stage> SortedMap<Integer, S> stages(Class<S> kind) {
        SortedMap<Integer, S> found = new TreeMap<>();
        IntStream.range(0, stages.size())
                .filter(index -> kind.isInstance(stages.get(index)))
                .forEach(index -> found.put(index, kind.cast(stages.get(index))));
        return found;
    }

    public List<Link> links(Predicate<Edge> which) {
        return IntStream.range(0, stages.size())
                .boxed()
                .flatMap(stage ->
                        IntStream.range(0, stages.get(stage).edges().size()).mapToObj(edge -> new Link(stage, edge)))
                .filter(link -> which.test(stages.get(link.stage()).edges().get(link.edge())))
                .toList();
    }

    public List<Link> inputsOf(int stage) {
        return links(edge -> edge instanceof Edge.ToOperator to && to.stage() == stage);
    }

    public List<Link> inputsOfSink(int output) {
        return links(edge -> edge instanceof Edge.ToSink to && to.output() == output);
    }

    /** All stages whose records can reach these edges. */
    public Set<Integer> upstream(List<Link> links) {
        Set<Integer> found = links.stream().map(Link::stage).collect(Collectors.toCollection(TreeSet::new));
        for (int stage = stages.size() - 1; stage >= 0; stage--) {
            if (found.contains(stage)) {
                inputsOf(stage).forEach(link -> found.add(link.stage()));
            }
        }
        return found;
    }

    /** The source stages whose records can reach these edges. */
    public List<Integer> sourcesOf(List<Link> links) {
        return upstream(links).stream()
                .filter(stage -> stages.get(stage) instanceof Stage.Read)
                .toList();
    }

    /** The sets of source stages that meet in keyed operators. Each has one watermark. */
    public List<Set<Integer>> sourceGroups() {
        List<Set<Integer>> groups = new ArrayList<>();
        for (int stage = 0; stage < stages.size(); stage++) {
            Set<Integer> merged = new TreeSet<>(sourcesOf(List.of(new Link(stage, 0))));
            groups.stream()
                    .filter(group -> !Collections.disjoint(group, merged))
                    .forEach(merged::addAll);
            groups.removeIf(merged::containsAll);
            groups.add(merged);
        }
        return groups;
    }

    /** The names of the lookup tables. */
    public List<String> tables() {
        return stages.stream()
                .flatMap(stage -> stage.edges().stream())
                .flatMap(edge -> edge.steps().stream())
                .flatMap(step -> step instanceof Step.Lookup lookup ? Stream.of(lookup.table()) : Stream.empty())
                .distinct()
                .toList();
    }

    /** How much earlier than a result its records can be. */
    public long reachMillis() {
        return stages(Stage.Keyed.class).values().stream()
                .mapToLong(stage -> stage.operator().reachMillis())
                .sum();
    }
}
