package io.akkord.stream.internal.job;

import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.state.DeclaredTypes;
import io.akkord.stream.value.StreamException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds the stored node of each stage of a new program. Each pass groups what is left by some features, from the most to the least
 * specific ones. It pairs two groups in order if they have the same size, and otherwise leaves them, because that would be a guess.
 * Operators that were only reordered are found by their functions before that.
 */
final class StageMatching {
    private final Layout stored;
    private final Job job;
    private final List<Layout.Node> unused;
    private final Map<Integer, Integer> ids = new HashMap<>();

    private int nextId;

    StageMatching(Layout stored, Job job) {
        this.stored = stored;
        this.job = job;
        this.unused = new ArrayList<>(stored.nodes());
        this.nextId = stored.nextId();
    }

    Layout layout() {
        Set<Integer> sources = job.stages(Stage.Read.class).keySet();
        match(sources, node -> node.sources().isEmpty(), node -> List.of(node.shape(), node.settings(), node.detail()));
        match(sources, node -> node.sources().isEmpty(), node -> List.of(node.shape(), node.settings()));
        match(sources, node -> node.sources().isEmpty(), node -> List.of(node.shape(), node.detail()));
        match(sources, node -> node.sources().isEmpty(), Layout.Node::shape);
        Set<Integer> kept = Set.copyOf(ids.values());
        sources.forEach(stage -> ids.computeIfAbsent(stage, added -> nextId++));

        Set<Integer> operators = job.stages(Stage.Keyed.class).keySet();
        Function<Layout.Node, Object> place = node -> List.of(
                node.shape(),
                node.sources().stream()
                        .map(side -> side.stream().filter(kept::contains).toList())
                        .toList());
        match(operators, node -> !node.name().isEmpty(), node -> List.of(node.name(), node.shape()));
        forEachGroup(operators, node -> node.name().isEmpty(), place, this::pairByFunctions);
        match(operators, node -> node.name().isEmpty(), node -> List.of(place.apply(node), node.name(), node.detail()));
        match(operators, node -> node.name().isEmpty(), node -> List.of(place.apply(node), node.detail()));
        match(operators, node -> node.name().isEmpty(), place);
        operators.forEach(stage -> ids.computeIfAbsent(stage, added -> nextId++));

        List<Layout.Node> nodes =
                IntStream.range(0, job.stages().size()).mapToObj(this::node).toList();
        requireFit(nodes);
        return new Layout(nodes, nextId, stored.shares());
    }

    private void match(Set<Integer> stages, Predicate<Layout.Node> candidates, Function<Layout.Node, Object> features) {
        forEachGroup(stages, candidates, features, this::pairInOrder);
    }

    /** Passes on each group of stages for which as many stored nodes have the same features. */
    private void forEachGroup(
            Set<Integer> stages,
            Predicate<Layout.Node> candidates,
            Function<Layout.Node, Object> features,
            BiConsumer<List<Integer>, SimilarNodes> pair) {
        Map<Object, List<Layout.Node>> former =
                unused.stream().filter(candidates).collect(Collectors.groupingBy(features));
        stages.stream()
                .filter(stage -> !ids.containsKey(stage))
                .collect(Collectors.groupingBy(stage -> features.apply(node(stage))))
                .forEach((feature, group) -> {
                    List<Layout.Node> partners = former.getOrDefault(feature, List.of());
                    if (partners.size() == group.size()) {
                        pair.accept(
                                group,
                                new SimilarNodes(
                                        partners, group.stream().map(this::node).toList()));
                    }
                });
    }

    private void pairByFunctions(List<Integer> group, SimilarNodes similar) {
        similar.permuted().ifPresent(partners -> {
            IntStream.range(0, group.size())
                    .forEach(i -> ids.put(group.get(i), partners.get(i).id()));
            unused.removeAll(partners);
        });
    }

    private void pairInOrder(List<Integer> group, SimilarNodes similar) {
        if (similar.haveMoved()) {
            throw new StreamException("the operators " + describe(similar.stored())
                    + " have their functions in another order, and could swap their state. First start the stream in the"
                    + " former order with KeyedStream.withStateName on each of them");
        }
        if (similar.mayHaveSwapped()) {
            throw new StreamException("only their order tells the operators " + describe(similar.stored())
                    + " apart, so they could swap their state. First start the stream with its former functions, in their former order,"
                    + " and with KeyedStream.withStateName on each of these operators");
        }
        IntStream.range(0, group.size())
                .forEach(i -> ids.put(group.get(i), similar.stored().get(i).id()));
        unused.removeAll(similar.stored());
    }

    private Layout.Node node(int stage) {
        int id = ids.getOrDefault(stage, -1);
        List<String> sinks = IntStream.range(0, job.outputs().size())
                .filter(output -> job.upstream(job.inputsOfSink(output)).contains(stage))
                .mapToObj(output -> job.outputs().get(output).name())
                .sorted()
                .toList();
        if (job.stages().get(stage) instanceof Stage.Keyed keyed) {
            int detail = Objects.hash(
                    sinks, keyed.declared().keys(), keyed.declared().values());
            return new Layout.Node(
                    id,
                    keyed.operator().shape(),
                    keyed.name(),
                    List.of(sourcesOf(stage, 0), sourcesOf(stage, 1)),
                    keyed.declared(),
                    detail,
                    0,
                    keyed.operator().latenessMillis(),
                    Optional.empty(),
                    keyed.functions(),
                    keyed.code());
        }
        Source source = ((Stage.Read) job.stages().get(stage)).head().source();
        return new Layout.Node(
                id,
                source.name(),
                "",
                List.of(),
                DeclaredTypes.NONE,
                sinks.hashCode(),
                source.toString().hashCode(),
                0,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    private List<Integer> sourcesOf(int stage, int side) {
        return job
                .sourcesOf(job.links(
                        edge -> edge instanceof Edge.ToOperator to && to.stage() == stage && to.side() == side))
                .stream()
                .map(ids::get)
                .sorted()
                .toList();
    }

    private void requireFit(List<Layout.Node> nodes) {
        Set<String> names = new HashSet<>();
        for (Layout.Node node : nodes) {
            if (stored.shares() && !node.name().isEmpty() && !names.add(node.name())) {
                throw new StreamException("two operators have the state name " + node.name() + "; give each its own");
            }
        }
        if (!unused.isEmpty() && !job.settings().dropsUnusedState()) {
            throw new StreamException(
                    "it has the offsets or state of " + describe(unused)
                            + ", which cannot be matched unambiguously to any part of this program: " + describe(nodes)
                            + ". To move an operator or add a similar one, first start the stream with"
                            + " KeyedStream.withStateName on it. To discard what is left over, use StreamOptions.droppingUnusedState()");
        }
    }

    private static String describe(List<Layout.Node> nodes) {
        return nodes.stream().map(Layout.Node::describe).collect(Collectors.joining(", "));
    }
}
