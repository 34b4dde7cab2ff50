package io.akkord.simulation.membership;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.simulation.check.Invariant;
import io.akkord.simulation.check.Violation;
import io.akkord.simulation.engine.SeededRun;
import io.akkord.simulation.engine.SimRandom;
import io.akkord.simulation.engine.VirtualTime;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs one to five coordinators through single faults, each of which has an expected outcome, and then through overlapping ones.
 * Safety is checked after every step.
 */
public final class LeaseRun implements SeededRun {

    private static final long FAILOVER = 20 * SimRandom.SECOND;
    private static final long RECOVERY = 60 * SimRandom.SECOND;

    private enum Fault {
        CRASH,
        FREEZE,
        DATABASE_LOST,
        ISOLATION,
        BROKEN_LINK,
        OUTAGE,
        CLOCK_JUMP
    }

    final SimRandom random;
    final SimLeaseRows table;

    private final VirtualTime time = new VirtualTime();
    private final @Nullable Consumer<String> listener;
    private final Map<String, SimHolder> all = new HashMap<>();
    private final SimHolder[] machines;
    private final long[] withoutDatabaseUntil;
    private final long[][] cutUntil;

    public LeaseRun(long seed, @Nullable Consumer<String> listener) {
        this.random = new SimRandom(seed);
        this.listener = listener;
        this.table = new SimLeaseRows(time);
        this.machines = new SimHolder[random.between(1, 5)];
        this.withoutDatabaseUntil = new long[machines.length];
        this.cutUntil = new long[machines.length][machines.length];
    }

    @Override
    public void run() {
        IntStream.range(0, machines.length).forEach(this::start);
        requireAllServeAfter(FAILOVER);
        for (int i = 0; i < 3; i++) {
            tryAlone(random.oneOf(Fault.values()));
        }
        for (int i = 0; i < 30; i++) {
            strike(random.oneOf(Fault.values()), random.between(1, 300) * SimRandom.SECOND / 10);
            pass(random.nanos(5 * SimRandom.SECOND));
        }
        requireAllServeAfter(30 * SimRandom.SECOND + RECOVERY);
    }

    private void tryAlone(Fault fault) {
        boolean hasVictim = fault != Fault.OUTAGE && fault != Fault.CLOCK_JUMP;
        int incarnations = all.size();
        strike(fault, 3 * FAILOVER);
        pass(FAILOVER);
        if (hasVictim && machines.length > 1) {
            requireServing(machines.length - 1);
        }
        requireAllServeAfter(3 * FAILOVER);
        if (all.size() > incarnations + (hasVictim ? 1 : 0)) {
            throw new Violation(
                    Invariant.HEALTHY_COORDINATORS_SERVE,
                    fault + " has ended " + (all.size() - incarnations) + " incarnations",
                    null);
        }
    }

    private void strike(Fault fault, long nanos) {
        int victim = random.between(0, machines.length - 1);
        long until = time.now() + nanos;
        log(() -> fault + " strikes machine " + victim + " for " + nanos / SimRandom.MILLI + " ms");
        switch (fault) {
            case CRASH -> replace(machines[victim], nanos);
            case FREEZE -> machines[victim].frozenUntil = until;
            case DATABASE_LOST -> withoutDatabaseUntil[victim] = until;
            case ISOLATION -> Arrays.fill(cutUntil[victim], until);
            case BROKEN_LINK -> cutUntil[victim][(victim + 1) % machines.length] = until;
            case OUTAGE -> Arrays.fill(withoutDatabaseUntil, until);
            case CLOCK_JUMP -> table.shiftClock(random.between(-3600, 3600) * SimRandom.SECOND);
        }
    }

    private void pass(long nanos) {
        long end = time.now() + nanos;
        time.after(nanos, () -> {});
        while (time.now() < end) {
            time.step();
            List<SimHolder> serving = serving();
            if (!serving.stream().allMatch(each -> each.members.containsAll(serving))) {
                throw new Violation(Invariant.ONE_CLUSTER, "a coordinator serves outside the cluster of another", null);
            }
        }
    }

    private void requireAllServeAfter(long nanos) {
        pass(nanos);
        requireServing(machines.length);
    }

    private void requireServing(int expected) {
        List<SimHolder> serving = serving();
        if (serving.size() != expected || serving.getFirst().members.size() != expected) {
            throw new Violation(
                    Invariant.HEALTHY_COORDINATORS_SERVE,
                    "exactly " + expected + " coordinators should be members and serve",
                    null);
        }
    }

    private List<SimHolder> serving() {
        return Stream.of(machines).filter(SimHolder::serves).toList();
    }

    private void start(int machine) {
        SimHolder holder = new SimHolder(this, machine, "coordinator-" + machine + "#" + all.size());
        machines[machine] = holder;
        all.put(holder.id, holder);
        holder.renew();
    }

    void replace(SimHolder holder, long afterNanos) {
        if (!holder.hasEnded) {
            holder.hasEnded = true;
            time.after(afterNanos, () -> start(holder.machine));
        }
    }

    SimHolder holder(String id) {
        return Objects.requireNonNull(all.get(id));
    }

    boolean areConnected(int one, int other) {
        return Math.max(cutUntil[one][other], cutUntil[other][one]) <= time.now();
    }

    long databaseAwayFor(int machine) {
        return withoutDatabaseUntil[machine] - time.now();
    }

    void log(Supplier<String> line) {
        if (listener != null) {
            listener.accept(time.now() / SimRandom.MILLI + " ms " + line.get());
        }
    }

    @Override
    public VirtualTime time() {
        return time;
    }

    @Override
    public List<GraphEvent> events() {
        return List.of();
    }

    @Override
    public String describe() {
        return "\n  serving: " + serving().stream().map(each -> each.id).toList()
                + table.rows().stream().map(row -> "\n  " + row).collect(Collectors.joining());
    }
}
