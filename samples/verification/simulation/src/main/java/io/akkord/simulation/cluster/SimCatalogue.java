package io.akkord.simulation.cluster;

import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.allocation.Entitlement;
import io.akkord.core.allocation.Pools;
import io.akkord.core.allocation.SlotClaim;
import io.akkord.core.allocation.SlotUsage;
import io.akkord.core.catalogue.Catalogue;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.catalogue.CatalogueHost;
import io.akkord.core.catalogue.CatalogueState;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.name.RestingGraph;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.supervisor.state.GraphView;
import io.akkord.core.time.Timers;
import io.akkord.simulation.engine.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/** Hosts the production {@link Catalogue}. */
final class SimCatalogue implements CatalogueHost {
    private final SimCluster cluster;
    private final Timers timers;
    private final ClusterLoad loads;
    private final CatalogueState state = new CatalogueState();
    private final Catalogue catalogue;

    SimCatalogue(SimCluster cluster, Timers timers, ClusterLoad loads) {
        this.loads = loads;
        this.cluster = cluster;
        this.timers = timers;
        cluster.catalogueEvents().forEach(state::apply);
        this.catalogue = new Catalogue(state, cluster.graphs().policy(), timers, this);
    }

    void start() {

        List<String> open = new ArrayList<>();
        Map<String, CatalogueState.Closed> ended = new LinkedHashMap<>();
        cluster.graphs()
                .histories()
                .forEach((name, millis) ->
                        ended.put(name, new CatalogueState.Closed(GraphStatus.State.COMPLETED.name(), millis)));
        for (World world : cluster.worlds()) {
            GraphView graph = world.journal().replay().view();
            if (graph.isEnded()) {
                ended.put(
                        world.name(), new CatalogueState.Closed(String.valueOf(graph.outcome()), graph.endedMillis()));
            } else if (graph.isSubmitted()) {
                open.add(world.name());
            }
        }
        catalogue.load(open, ended);
        catalogue.start();
    }

    void otherGraphRan(String name) {
        address().tell(new CatalogueCommand.EnterGraph(name, reply -> {}));
        otherGraphEnded(name);
    }

    /** Two other graphs report whether they wait for slots, which decides whether the cluster is contended. */
    void otherGraphsWait(boolean wait) {
        for (String name : List.of("rival-1", "rival-2")) {
            address()
                    .tell(new CatalogueCommand.ClaimSlots(
                            new SlotClaim(
                                    name,
                                    new Entitlement(name, 0, name, 0, false, 1, 0),
                                    new SlotUsage(List.of(), 0, List.of(), wait, false, 0, 0),
                                    false,
                                    0,
                                    0),
                            reply -> {}));
        }
    }

    private void otherGraphEnded(String name) {
        address()
                .tell(new CatalogueCommand.LeaveGraph(
                        name, GraphStatus.State.COMPLETED.name(), timers.wallMillis(), reply -> {}));
    }

    @Override
    public Recipient<CatalogueCommand> address() {
        return command -> timers.execute(() -> catalogue.handle(cluster.seams().toCatalogue(command)));
    }

    @Override
    public void tell(String graph, GraphCommand command) {
        if (cluster.hasWorld(graph)) {
            World world = cluster.world(graph);
            Optional.ofNullable(world.coordinator()).ifPresent(home -> home.tell(world, command));
        } else if (command instanceof GraphCommand.PruneGraph prune) {
            cluster.graphs().prune(graph);
            prune.replyTo().tell(new CatalogueCommand.GraphGone(graph));
        } else {
            otherGraphEnded(graph);
        }
    }

    @Override
    public void record(List<CatalogueEvent> events, boolean replacesHistory, Runnable then) {
        if (replacesHistory) {
            cluster.catalogueEvents().clear();
        }
        cluster.catalogueEvents().addAll(events);
        events.forEach(state::apply);
        then.run();
    }

    /** The answer may be out of date when it arrives. */
    @Override
    public void lookUp(List<GraphId> graphs, Consumer<List<RestingGraph>> then) {
        List<RestingGraph> found = graphs.stream()
                .filter(id -> cluster.hasWorld(id.value()))
                .flatMap(id -> RestingGraph.of(
                        id, cluster.world(id.value()).journal().replay().view())
                        .stream())
                .toList();
        timers.after(Duration.ofNanos(cluster.dice().nanos(20 * SimRandom.MILLI)), () -> then.accept(found));
    }

    @Override
    public void expireNames(long beforeMillis, int limit, IntConsumer then) {
        then.accept(cluster.graphs().expireNames(beforeMillis)
                + cluster.worlds().stream()
                        .mapToInt(world -> world.journal().expireName(beforeMillis))
                        .sum());
    }

    @Override
    public ClusterLoad loads() {
        return loads;
    }

    @Override
    public Pools pools() {
        return cluster.pools();
    }
}
