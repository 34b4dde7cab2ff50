package io.akkord.simulation.cluster;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.catalogue.Catalogue;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.catalogue.CatalogueHost;
import io.akkord.core.catalogue.CatalogueState;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.time.Timers;
import io.akkord.simulation.engine.SimRandom;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Hosts the production {@link Catalogue}. At the oldest cluster version it has no index, and relies on its own history. */
final class SimCatalogue implements CatalogueHost {
    private final World world;
    private final Timers timers;
    private final Recipient<GraphCommand> supervisor;
    private final CatalogueState state = new CatalogueState();
    private final Catalogue catalogue;

    SimCatalogue(World world, Timers timers, Recipient<GraphCommand> supervisor) {
        this.world = world;
        this.timers = timers;
        this.supervisor = supervisor;
        world.journal().catalogueEvents().forEach(state::apply);
        this.catalogue = new Catalogue(state, world.graphs().policy(), timers, this);
    }

    void start() {
        if (world.version() > ClusterVersion.OLDEST) {
            GraphView graph = world.journal().replay().view();
            Map<String, CatalogueState.Closed> ended = new LinkedHashMap<>();
            world.graphs()
                    .histories()
                    .forEach((name, millis) ->
                            ended.put(name, new CatalogueState.Closed(GraphStatus.State.COMPLETED.name(), millis)));
            if (graph.isEnded()) {
                ended.put(World.GRAPH, new CatalogueState.Closed(String.valueOf(graph.outcome()), graph.endedMillis()));
            }
            catalogue.load(graph.isSubmitted() && !graph.isEnded() ? List.of(World.GRAPH) : List.of(), ended);
        }
        catalogue.start();
    }

    void otherGraphRan(String name) {
        address().tell(new CatalogueCommand.EnterGraph(name, reply -> {}));
        otherGraphEnded(name);
    }

    private void otherGraphEnded(String name) {
        address()
                .tell(new CatalogueCommand.LeaveGraph(
                        name, GraphStatus.State.COMPLETED.name(), timers.wallMillis(), reply -> {}));
    }

    @Override
    public Recipient<CatalogueCommand> address() {
        return command -> timers.execute(() -> catalogue.handle(world.seams().toCatalogue(command)));
    }

    @Override
    public void tell(String graph, GraphCommand command) {
        if (graph.equals(World.GRAPH)) {
            supervisor.tell(command);
        } else if (command instanceof GraphCommand.PruneGraph prune) {
            world.graphs().prune(graph);
            prune.replyTo().tell(new CatalogueCommand.GraphGone(graph));
        } else {
            otherGraphEnded(graph);
        }
    }

    @Override
    public void record(List<CatalogueEvent> events, boolean replacesHistory, Runnable then) {
        if (replacesHistory) {
            world.journal().catalogueEvents().clear();
        }
        world.journal().catalogueEvents().addAll(events);
        events.forEach(state::apply);
        then.run();
    }

    /** The answer may be out of date when it arrives. */
    @Override
    public void lookUp(List<GraphId> graphs, Consumer<List<RestingGraph>> then) {
        List<RestingGraph> found = state.isIndexed() && graphs.contains(World.ID)
                ? RestingGraph.of(World.ID, world.journal().replay().view()).stream()
                        .toList()
                : List.of();
        timers.after(Duration.ofNanos(world.dice().nanos(20 * SimRandom.MILLI)), () -> then.accept(found));
    }

    @Override
    public void expireNames(long beforeMillis, int limit, IntConsumer then) {
        then.accept(world.graphs().expireNames(beforeMillis) + world.journal().expireName(beforeMillis));
    }
}
