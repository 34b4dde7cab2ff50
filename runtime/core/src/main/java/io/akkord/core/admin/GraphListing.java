package io.akkord.core.admin;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.UnicodeText;
import io.akkord.core.graph.Provenance;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Holds graphs in memory and searches them. A search is one pass over all of them, unless it repeats the last query and no graph has changed. For one thread at a time. */
public final class GraphListing implements GraphPage.Source {
    private static final int RECENTLY_ENDED = 20;

    /** A page must fit into one message. */
    private static final int PAGE_BYTES = 200_000;

    private static final int ROW_BYTES = 400;
    private static final int SHARE_BYTES = 150;

    /** A place in the list. Generated ids end in a counter, so of two graphs of one millisecond the longer id is the newer. */
    private record Place(long millis, String id) {
        static final Comparator<Place> NEWEST_FIRST = Comparator.comparingLong(Place::millis)
                .thenComparingInt(place -> place.id().length())
                .thenComparing(Place::id)
                .reversed();

        static Place of(String cursor) {
            if (cursor.isEmpty()) {
                return new Place(Long.MAX_VALUE, "");
            }
            String[] parts = cursor.replaceFirst("^\\p{XDigit}+:", "").split(" ", 2);
            if (parts.length < 2 || !parts[0].matches("-?\\d{1,18}")) {
                throw new IllegalArgumentException(
                        "this cursor was not returned by a search; start with the first page");
            }
            return new Place(Long.parseLong(parts[0]), parts[1]);
        }

        String cursor() {
            return millis + " " + id;
        }
    }

    /** A graph with what each search would otherwise compute again. */
    private record Row(ListedGraph graph, Place place, String word, String owner, String text, boolean isRound) {
        static Row of(ListedGraph graph) {
            GraphSummary summary = graph.summary();
            String id = graph.id().value();
            Provenance from = summary.provenance().orElse(new Provenance("", ""));
            String query = graph.details()
                    .query()
                    .map(it -> it.id() + "\n" + it.text())
                    .orElse("");
            return new Row(
                    graph,
                    new Place(summary.submittedMillis(), id),
                    summary.word(),
                    from.owner(),
                    normal(String.join("\n", id, from.owner(), from.program(), query)),
                    StandingGraphs.streamOf(id).isPresent());
        }

        /** A damaged graph has not ended. */
        boolean isOpen() {
            GraphStatus.State state = graph.summary().status().state();
            return !state.isFinal() || state == GraphStatus.State.DAMAGED;
        }

        int bytes() {
            int message = graph.summary().status().message().orElse("").length();
            return ROW_BYTES
                    + 3 * (text.length() + message)
                    + SHARE_BYTES * graph.summary().shares().size();
        }
    }

    /** The result of a query on all pages. */
    private record Matches(
            GraphQuery query, List<Place> places, List<Row> rows, Map<String, Integer> counts, int unanswered) {}

    private final Map<GraphId, Row> byId = new LinkedHashMap<>();
    private final TreeMap<Place, Row> rows = new TreeMap<>(Place.NEWEST_FIRST);

    private final String mark;
    private @Nullable Matches last;

    public GraphListing() {
        this(0);
    }

    /** Takes a number that tells the cursors of this listing from those of all others. */
    public GraphListing(long identity) {
        this.mark = Long.toHexString(identity) + ":";
    }

    /** Whether this listing gave the cursor to a reader of all pages, and so is at least as new as that search. */
    public boolean continues(String cursor) {
        return cursor.startsWith(mark);
    }

    public void put(ListedGraph graph) {
        remove(graph.id());
        Row row = Row.of(graph);
        byId.put(graph.id(), row);
        rows.put(row.place(), row);
    }

    public void remove(GraphId graph) {
        last = null;
        Row row = byId.remove(graph);
        if (row != null) {
            rows.remove(row.place());
        }
    }

    public Optional<ListedGraph> get(GraphId graph) {
        return Optional.ofNullable(byId.get(graph)).map(Row::graph);
    }

    /** An id has {@code %20} where its name has a space. */
    private static String normal(String text) {
        return text.replace("%20", " ").toLowerCase(Locale.ROOT);
    }

    @Override
    public GraphPage search(GraphQuery query, String cursor, int limit) {
        Matches matches = last != null && last.query().equals(query) ? last : matches(query);
        last = matches;
        List<Row> found = matches.rows();
        int at = Collections.binarySearch(matches.places(), Place.of(cursor), Place.NEWEST_FIRST);
        int first = at < 0 ? -at - 1 : at + 1;
        int end = first;
        for (int bytes = 0; end < found.size() && end - first < Math.max(1, limit) && bytes < PAGE_BYTES; end++) {
            bytes += found.get(end).bytes();
        }
        String from = limit == GraphPage.ALL_PAGES ? mark : "";
        return new GraphPage(
                found.subList(first, end).stream().map(Row::graph).toList(),
                found.size(),
                new TreeMap<>(matches.counts()),
                end < found.size() ? from + found.get(end - 1).place().cursor() : "",
                matches.unanswered());
    }

    private Matches matches(GraphQuery query) {
        Predicate<Row> isWanted = scope(query.scope()).and(filter(query));
        Map<String, Integer> counts = new TreeMap<>();
        List<Row> found = new ArrayList<>();
        int unanswered = 0;
        for (Row row : rows.values()) {
            if (row.word().equals(GraphStatus.State.NOT_ANSWERING.name())
                    && row.place().id().startsWith(query.prefix())) {
                unanswered++;
            }
            if (isWanted.test(row)) {
                counts.merge(row.word(), 1, Integer::sum);
                if (query.states().isEmpty() || query.states().contains(row.word())) {
                    found.add(row);
                }
            }
        }
        return new Matches(query, found.stream().map(Row::place).toList(), found, counts, unanswered);
    }

    /** The id of a long name ends in a hash, so the whole name is compared as an id too. */
    private static Predicate<Row> filter(GraphQuery query) {
        String name = UnicodeText.replaceLoneSurrogates(query.text().strip());
        String text = normal(name);
        String id = name.length() > 1 ? GraphId.of(name).value() : name;
        return row -> row.place().millis() >= query.sinceMillis()
                && row.place().id().startsWith(query.prefix())
                && (query.owner().isEmpty() || row.owner().equals(query.owner()))
                && (text.isEmpty()
                        || row.text().contains(text)
                        || row.place().id().equals(id));
    }

    /** The predicate must see the rows in their order. */
    private Predicate<Row> scope(GraphQuery.Scope scope) {
        Set<String> queries = new TreeSet<>();
        return switch (scope) {
            case ALL -> row -> true;
            case OPEN -> Row::isOpen;
            case RECENT -> recent();
            case ROUNDS -> Row::isRound;
            case JOBS, QUERIES ->
                row -> {
                    Optional<QueryLabel> query = row.graph().details().query();
                    return query.isPresent()
                            ? queries.add(query.get().id())
                            : scope == GraphQuery.Scope.JOBS && !row.isRound();
                };
        };
    }

    private Predicate<Row> recent() {
        List<Place> last = rows.values().stream()
                .filter(row -> !row.isOpen())
                .sorted(Comparator.comparingLong(row -> -row.graph().summary().endedMillis()))
                .limit(RECENTLY_ENDED)
                .map(Row::place)
                .toList();
        return row -> row.isOpen() || last.contains(row.place());
    }
}
