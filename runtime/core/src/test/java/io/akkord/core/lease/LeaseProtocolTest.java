package io.akkord.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.liveness.AdaptiveTimeout;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.load.ClusterLoad;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.load.LoadByCoordinator;
import io.akkord.core.load.WorkerLoad;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.time.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A client and a registry talk over a network that can be cut. */
class LeaseProtocolTest implements Timers, LeaseHolder, LeaseClient.Port {
    private static final WorkerInfo WORKER = new WorkerInfo("w", 0, 1, "node", Set.of(), 1, Map.of(), 0, "", "", 0);
    private static final Duration ORPHAN_AFTER = Duration.ofSeconds(6);

    private final TreeMap<Long, Runnable> due = new TreeMap<>();
    private final List<String> told = new ArrayList<>();
    private final AdaptiveTimeout timeout = new AdaptiveTimeout(ORPHAN_AFTER.toNanos());
    private final LeaseClient client =
            new LeaseClient(new LeaseClient.Settings(WORKER, Duration.ofMillis(500), ORPHAN_AFTER), this, this, this);
    private final ClusterLoad loads = new ClusterLoad();
    private LoadByCoordinator load = LoadByCoordinator.NONE;
    private WorkerRegistry registry = registry(1);
    private long now;
    private long confirmations;
    private boolean isCut;

    private WorkerRegistry registry(long uid) {
        return new WorkerRegistry(
                new WorkerRegistry.Settings("c", uid, Duration.ofSeconds(3), 100 * uid), this, loads, roster -> {});
    }

    private void send(DirectoryCommand command) {
        if (!isCut) {
            execute(() -> registry.receive(command));
        }
    }

    private void passMillis(long millis) {
        long end = now + millis * 1_000_000;
        while (due.firstKey() <= end) {
            now = due.firstKey();
            due.remove(now).run();
        }
        now = end;
    }

    private List<Long> registrations() {
        return registry.roster().workers().stream()
                .map(WorkerInfo::registration)
                .toList();
    }

    @BeforeEach
    void register() {
        client.addCoordinator("c", 1, this::send);
        client.beat();
        passMillis(1);
        told.clear();
    }

    @Test
    void heartbeatsKeepOneRegistration() {
        passMillis(60_000);
        assertThat(registrations()).containsExactly(100L);
        assertThat(told).isEmpty();
    }

    @Test
    void aLostReportOfTheLoadIsRepeatedWithTheNextHeartbeat() {
        Load foreign = Load.NONE.plus(Footprint.SLOT, 1);
        WorkerLoad known = loads.of(WORKER.withRegistration(100));
        load = new LoadByCoordinator(Map.of(100L, foreign.plus(foreign), 555L, foreign));
        client.loadChanged();
        passMillis(1);
        assertThat(known.total()).isEqualTo(foreign);

        isCut = true;
        load = LoadByCoordinator.NONE;
        client.loadChanged();
        isCut = false;
        passMillis(500);
        assertThat(known.total()).isEqualTo(Load.NONE);
    }

    @Test
    void aLeaseIsConfirmedOnRequestBetweenHeartbeats() {
        client.confirm(100);
        passMillis(1);
        assertThat(confirmations).isOne();
    }

    @Test
    void aWorkerThatWasCutOffIsOrphanedOnceAndRegistersAgain() {
        isCut = true;
        passMillis(2_900);
        assertThat(registrations()).containsExactly(100L);
        passMillis(500);
        assertThat(registrations()).isEmpty();
        passMillis(10_000);
        isCut = false;
        passMillis(500);
        assertThat(registrations()).containsExactly(101L);
        assertThat(told).containsExactly("orphaned", "ended 100");
    }

    @Test
    void aWorkerAndACoordinatorOfOneNodeNeverGiveEachOtherUp() {
        client.removeCoordinator("c", 1);
        registry = new WorkerRegistry(
                new WorkerRegistry.Settings(WORKER.node(), 2, Duration.ofSeconds(3), 200), this, loads, roster -> {});
        client.addCoordinator(WORKER.node(), 2, this::send);
        passMillis(500);
        told.clear();

        isCut = true;
        passMillis(600_000);

        assertThat(registrations()).containsExactly(200L);
        assertThat(told).isEmpty();
    }

    @Test
    void aNewCoordinatorAcceptsOnlyAWorkerThatKnowsOfIt() {
        registry = registry(2);
        passMillis(1_000);
        assertThat(registrations()).isEmpty();
        client.addCoordinator("c", 2, this::send);
        client.removeCoordinator("c", 1);
        passMillis(500);
        assertThat(registrations()).containsExactly(200L);
        assertThat(told).startsWith("ended 100");
    }

    @Test
    void aLostAnnouncementIsRepeatedAndAStopEndsTheLease() {
        isCut = true;
        client.announceLeave();
        isCut = false;
        passMillis(500);
        assertThat(registry.roster().leaving()).containsExactly("w");
        client.stop();
        passMillis(1_000);
        assertThat(registrations()).isEmpty();
    }

    @Override
    public long wallMillis() {
        return 0;
    }

    @Override
    public long nanos() {
        return now;
    }

    @Override
    public long leaseNanos() {
        return now;
    }

    @Override
    public void execute(Runnable action) {
        after(Duration.ZERO, action);
    }

    @Override
    public Timer after(Duration delay, Runnable action) {
        long at = now + delay.toNanos();
        while (due.putIfAbsent(at, action) != null) {
            at++;
        }
        return () -> due.values().remove(action);
    }

    @Override
    public Recipient<LeaseReply> self() {
        return client::receive;
    }

    @Override
    public void registrationEnded(long registration) {
        told.add("ended " + registration);
    }

    @Override
    public void leaseConfirmed(long registration, long sentNanos, long leaseNanos) {
        confirmations++;
    }

    @Override
    public void orphaned() {
        told.add("orphaned");
    }

    @Override
    public boolean isLeaving() {
        return true;
    }

    @Override
    public AdaptiveTimeout coordinatorTimeout() {
        return timeout;
    }

    @Override
    public LoadByCoordinator load() {
        return load;
    }
}
