package io.akkord.cluster.cli.graph;

import io.akkord.api.GraphFilter;
import io.akkord.api.GraphStatus;
import io.akkord.cluster.cli.command.DurationConverter;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.core.admin.Condition;
import io.akkord.core.admin.GraphPage;
import io.akkord.core.admin.GraphQuery;
import io.akkord.core.admin.GraphSummary;
import io.akkord.core.admin.ListedGraph;
import io.akkord.core.graph.Provenance;
import io.akkord.persistence.store.IndexUnusableException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Which graphs are listed. With any of these options all that the cluster keeps are looked at. */
final class ListFilter {

    @Option(names = "--all", description = "Selects all graphs that the cluster retains.")
    private boolean all;

    @Option(
            names = "--state",
            split = ",",
            paramLabel = "STATE",
            converter = StateConverter.class,
            description = "Selects graphs in one of these states or conditions, such as running, failed or"
                    + " waits-for-code.")
    private List<String> states = new ArrayList<>();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Selects graphs whose id starts with this prefix.")
    private String prefix = "";

    @Option(names = "--owner", paramLabel = "NAME", description = "Selects graphs that this user or account submitted.")
    private @Nullable String owner;

    @Option(
            names = "--program",
            paramLabel = "TEXT",
            description = "Selects graphs submitted by a program whose main class name contains this string.")
    private @Nullable String program;

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Selects graphs that were submitted within this period, such as 2h.")
    private @Nullable Duration since;

    /** Takes a state or a condition, however it is written. */
    static final class StateConverter implements ITypeConverter<String> {
        @Override
        public String convert(String text) {
            List<String> words = Stream.concat(
                            Stream.of(GraphStatus.State.values()).map(Enum::name), conditions())
                    .toList();
            return words.stream()
                    .filter(word -> word.replace('_', '-').equalsIgnoreCase(text.replace('_', '-')))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(
                            "\"" + text + "\" is not a state; choose from " + String.join(", ", words)));
        }
    }

    private static Stream<String> conditions() {
        return Stream.concat(
                Stream.of(Condition.values())
                        .filter(each -> each != Condition.NONE)
                        .map(Condition::word),
                Stream.of(GraphSummary.RETRYING));
    }

    boolean isGiven() {
        return all || !states.isEmpty() || !prefix.isEmpty() || owner != null || program != null || since != null;
    }

    /** What the cluster is to search for; it may find more than is wanted. */
    GraphFilter search() {
        GraphFilter filter = GraphFilter.ALL.withPrefix(prefix);
        GraphStatus.State[] wanted = states.stream()
                .flatMap(word -> conditions().anyMatch(word::equals)
                        ? Stream.of(GraphStatus.State.RUNNING, GraphStatus.State.IDLE)
                        : Stream.of(GraphStatus.State.valueOf(word)))
                .toArray(GraphStatus.State[]::new);
        return wanted.length == 0 ? filter : filter.withStates(wanted[0], wanted);
    }

    /** The graphs that match, in the order of their ids; empty if the cluster has no usable index. */
    Optional<List<GraphSummary>> searchIndex(ClusterAccess access) {
        GraphFilter filter = search();
        long now = System.currentTimeMillis();
        GraphPage found;
        try {
            found = access.admin().searchAll(query(filter.prefix(), now));
        } catch (IndexUnusableException _) {
            return Optional.empty();
        }

        return Optional.of((isGiven() ? found.requireComplete() : found.graphs())
                .stream()
                        .sorted(Comparator.comparing(ListedGraph::id))
                        .map(ListedGraph::summary)
                        .filter(graph -> filter.accepts(graph.status()) && accepts(graph, now))
                        .toList());
    }

    /** It may find more than is wanted, because a text is not only looked for in the program. */
    private GraphQuery query(String idPrefix, long nowMillis) {
        // The index lists an unfinished graph under its condition, if it has one.
        boolean wantsOpen = Stream.of(GraphStatus.State.values())
                .anyMatch(state -> !state.isFinal() && states.contains(state.name()));
        return new GraphQuery(
                isGiven() ? GraphQuery.Scope.ALL : GraphQuery.Scope.RECENT,
                program == null ? "" : program,
                idPrefix,
                wantsOpen ? Stream.concat(states.stream(), conditions()).toList() : states,
                owner == null ? "" : owner,
                since == null ? 0 : nowMillis - since.toMillis());
    }

    boolean accepts(GraphSummary graph, long nowMillis) {
        Provenance from = graph.provenance().orElse(new Provenance("", ""));
        return (states.isEmpty()
                        || states.contains(graph.word())
                        || states.contains(graph.status().state().name()))
                && (owner == null || from.owner().equals(owner))
                && (program == null || from.program().contains(program))
                && (since == null || graph.submittedMillis() >= nowMillis - since.toMillis());
    }

    /** Stricter than a listing, for which a graph that waits is running too. */
    boolean namesStateOf(GraphSummary graph) {
        return states.isEmpty() || states.contains(graph.word());
    }
}
