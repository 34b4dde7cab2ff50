package io.akkord.core.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.QueryLabel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GraphListingTest {
    private static final GraphQuery JOBS = GraphQuery.of(GraphQuery.Scope.JOBS);

    private final GraphListing listing = new GraphListing();

    private void put(String name, long millis, GraphStatus.State state, QueryLabel query) {
        GraphStatus status = new GraphStatus(GraphId.of(name), state, 1, 0, 0, 0, 0, 0, 1, 0, Optional.empty());
        listing.put(ListedGraph.of(
                GraphSummary.of(status), new ListedGraph.Details(millis, 0, Optional.ofNullable(query))));
    }

    private static List<String> ids(GraphPage page) {
        return page.graphs().stream().map(graph -> graph.id().value()).toList();
    }

    @Test
    void pagesNeitherRepeatNorSkipGraphsWhileOthersComeAndGo() {
        IntStream.range(0, 2_000).forEach(i -> put("order-" + i, i / 10, GraphStatus.State.RUNNING, null));
        GraphPage first = listing.search(JOBS, "", 2);
        put("late", 500, GraphStatus.State.FAILED, null);
        listing.remove(new GraphId("order-1998"));

        assertThat(ids(first)).containsExactly("order-1999", "order-1998");
        assertThat(ids(listing.search(JOBS, first.next(), 2))).containsExactly("order-1997", "order-1996");
        assertThat(ids(listing.searchAll(JOBS))).hasSize(2_000).doesNotHaveDuplicates();
        GraphPage failed = listing.searchAll(new GraphQuery(JOBS.scope(), "", "", List.of("FAILED"), "", 199));
        assertThat(ids(failed)).containsExactly("late");
        assertThat(failed.counts()).isEqualTo(Map.of("FAILED", 1, "RUNNING", 9));
    }

    @Test
    void aQueryIsOneRowAndRoundsAreNone() {
        put("g-a-9", 1, GraphStatus.State.COMPLETED, new QueryLabel("q1", "plan", "FROM sales"));
        put("g-a-10", 1, GraphStatus.State.RUNNING, new QueryLabel("q1", "run", "FROM sales"));
        put("stream.sales.0000000007", 2, GraphStatus.State.RUNNING, null);

        assertThat(ids(listing.searchAll(JOBS.withText("Sales")))).containsExactly("g-a-10");
    }

    @Test
    void aNameIsFoundAlthoughItsIdIsEscapedAndCut() {
        String name = "Order of Ada " + "x".repeat(200);
        put(name, 1, GraphStatus.State.RUNNING, null);

        assertThat(listing.searchAll(JOBS.withText("of ada")).total()).isOne();
        assertThat(listing.searchAll(JOBS.withText(name)).total()).isOne();
    }

    @Test
    void aSearchThatMayHaveMissedAGraphSaysSo() {
        put("silent", 0, GraphStatus.State.NOT_ANSWERING, null);

        assertThatThrownBy(listing.searchAll(JOBS.withText("ada"))::requireComplete)
                .hasMessageContaining("1 of the graphs did not answer");
    }

    @Test
    void onlyTheListingThatBeganASearchOfAllPagesContinuesItWithoutAnUpdate() {
        IntStream.range(0, 1_000).forEach(i -> put("order-" + i, i, GraphStatus.State.RUNNING, null));
        String cursor = listing.search(JOBS, "", GraphPage.ALL_PAGES).next();
        GraphListing other = new GraphListing(7);
        other.put(listing.get(new GraphId("order-0")).orElseThrow());
        other.put(listing.get(new GraphId("order-999")).orElseThrow());

        assertThat(listing.continues(cursor)).isTrue();
        assertThat(listing.continues(listing.search(JOBS, "", 50).next())).isFalse();
        assertThat(other.continues(cursor)).isFalse();
        assertThat(ids(other.search(JOBS, cursor, GraphPage.ALL_PAGES))).containsExactly("order-0");
    }
}
