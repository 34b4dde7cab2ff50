package io.akkord.samples.bench.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.UniqueAddress;
import io.akkord.actors.connection.DirectConnections;
import io.akkord.actors.membership.Addresses;
import io.akkord.actors.membership.EagerGossip;
import io.akkord.actors.membership.Members;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.SettingsFiles;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Many stand-ins for workers in this JVM. They share one member of the cluster, and so one connection in each direction. */
final class StandIns implements AutoCloseable {

    private static final int JOIN_MINUTES = 2;

    private final ActorSystem<Void> system;
    private final ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
    private final List<StandIn> all = new ArrayList<>();

    StandIns() {
        NodePlan plan = SettingsReader.read(ConfigLayers.forProfile(SettingsFiles.load(), "client"));
        this.system = ActorSystem.create(Behaviors.empty(), plan.name(), plan.config());
        DirectConnections.get(system).listen(plan.settings().transfer().handshake());
    }

    /** Returns when all of them are registered. Every task gives the result 0. */
    void start(HostPort coordinator, int count, int slots, Duration runTime) {
        UniqueAddress node =
                join(new Address(system.address().protocol(), system.name(), coordinator.host(), coordinator.port()));
        ActorRef<DirectoryCommand> directory =
                ActorRefResolver.get(system).resolveActorRef(Addresses.path(node.address(), Addresses.DIRECTORY));
        byte[] result = new ValueCodec(AllowList.everything(), StandIns.class.getClassLoader()).encode(0L);
        StandIn.Host host =
                new StandIn.Host(system, DirectConnections.get(system).to(directory), node.longUid(), result);
        IntStream.range(0, count).forEach(number -> all.add(new StandIn(host, number, slots, runTime)));
        ScheduledFuture<?> _ = clock.scheduleAtFixedRate(
                () -> all.forEach(each -> each.step(System.nanoTime())),
                0,
                StandIn.STEP.toNanos(),
                TimeUnit.NANOSECONDS);
        all.forEach(each ->
                each.registration().orTimeout(JOIN_MINUTES, TimeUnit.MINUTES).join());
    }

    private UniqueAddress join(Address coordinator) {
        CompletableFuture<Boolean> up = new CompletableFuture<>();
        EagerGossip.start(system);
        Cluster.get(system).registerOnMemberUp((Runnable) () -> up.complete(true));
        Cluster.get(system).joinSeedNodes(List.of(coordinator));
        up.orTimeout(JOIN_MINUTES, TimeUnit.MINUTES).join();
        return Members.all(system).stream()
                .filter(member -> member.address().equals(coordinator))
                .findAny()
                .orElseThrow()
                .uniqueAddress();
    }

    long busyNanos(long now) {
        return all.stream().mapToLong(each -> each.busyNanos(now)).sum();
    }

    long lost() {
        return all.stream().filter(StandIn::isLost).count();
    }

    @Override
    public void close() {
        clock.shutdownNow();
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().join();
    }
}
