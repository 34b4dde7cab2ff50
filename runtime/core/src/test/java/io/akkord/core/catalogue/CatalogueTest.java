package io.akkord.core.catalogue;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.space.RetentionPolicy;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class CatalogueTest implements CatalogueHost, Timers {
    private final Deque<Runnable> mailbox = new ArrayDeque<>();
    private final Deque<Runnable> ticks = new ArrayDeque<>();
    private final List<List<CatalogueEvent>> writes = new ArrayList<>();
    private final List<String> pruned = new ArrayList<>();
    private final List<CatalogueReply> replies = new ArrayList<>();
    private final List<Long> searches = new ArrayList<>();
    private final CatalogueState state = new CatalogueState();
    private final Catalogue catalogue = new Catalogue(state, new RetentionPolicy(1, Long.MAX_VALUE), this, this);

    @Test
    void theGraphsThatAnEarlierReleaseHasRecordedLeaveTheHistory() {
        state.apply(new CatalogueEvent.GraphOpened("a", 9));

        catalogue.load(List.of("a"), Map.of());
        catalogue.start();
        enter("b");
        ticks.remove().run();

        CatalogueState replayed = new CatalogueState();
        writes.forEach(events -> events.forEach(replayed::apply));
        assertThat(replayed.isIndexed()).isTrue();
        assertThat(replayed.open()).isEmpty();
        assertThat(state.open()).containsExactly("a", "b");
    }

    @Test
    void theOldestGraphIsAskedAgainIfItDoesNotConfirmItsPruning() {
        catalogue.load(List.of("new", "old"), Map.of());
        catalogue.start();
        List.of("old", "new")
                .forEach(graph ->
                        catalogue.handle(new CatalogueCommand.LeaveGraph(graph, "COMPLETED", 1, replies::add)));
        IntStream.range(0, 40).forEach(second -> ticks.remove().run());
        assertThat(pruned).containsExactly("old", "old");
        catalogue.handle(new CatalogueCommand.GraphGone("old"));
        assertThat(state.closed()).containsOnlyKeys("new");
    }

    @Test
    void aDamagedCatalogueRefusesGraphsAndWritesNothing() {
        catalogue.damaged("broken");
        catalogue.start();
        enter("a");
        ticks.remove().run();
        assertThat(replies).containsExactly(new CatalogueReply.Unusable("broken"));
        assertThat(writes).isEmpty();
    }

    @Test
    void aGraphThatHasEndedWithoutBeingEnteredIsPrunedToo() {
        catalogue.load(List.of("new"), Map.of());
        catalogue.start();

        List.of("unseen", "new")
                .forEach(graph ->
                        catalogue.handle(new CatalogueCommand.LeaveGraph(graph, "CANCELLED", 1, replies::add)));
        ticks.remove().run();

        assertThat(pruned).containsExactly("unseen");
    }

    @Test
    void tombstonesAreSearchedSoonAfterTheStartAndThenSeldom() {
        catalogue.load(List.of(), Map.of());
        catalogue.start();
        IntStream.range(0, 600).forEach(second -> ticks.remove().run());

        assertThat(searches).containsExactly(9 - Duration.ofDays(30).toMillis());
    }

    @Override
    public void expireTombstones(long beforeMillis) {
        searches.add(beforeMillis);
    }

    private void enter(String graph) {
        catalogue.handle(new CatalogueCommand.EnterGraph(graph, replies::add));
    }

    @Override
    public Recipient<CatalogueCommand> address() {
        return catalogue::handle;
    }

    @Override
    public void tell(String graph, GraphCommand command) {
        if (command instanceof GraphCommand.PruneGraph) {
            pruned.add(graph);
        }
    }

    @Override
    public void record(List<CatalogueEvent> events, boolean replacesHistory, Runnable then) {
        writes.add(events);
        events.forEach(state::apply);
        then.run();
    }

    @Override
    public void lookUp(List<GraphId> graphs, Consumer<List<RestingGraph>> then) {
        then.accept(List.of());
    }

    @Override
    public void expireNames(long beforeMillis, int limit, IntConsumer then) {
        then.accept(0);
    }

    @Override
    public long wallMillis() {
        return 9;
    }

    @Override
    public long nanos() {
        return 0;
    }

    @Override
    public void execute(Runnable action) {
        mailbox.add(action);
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        ticks.add(action);
        return Timer.NONE;
    }
}
