package io.akkord.simulation.membership;

import io.akkord.core.membership.CoordinatorLease;
import io.akkord.core.membership.GossipView;
import io.akkord.core.membership.LeaseRow;
import io.akkord.core.membership.LeaseStep;
import io.akkord.simulation.engine.SimRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** One incarnation of a coordinator, which drives the production rules with statements that may be late or lost. */
final class SimHolder {

    private static final Duration LEASE = Duration.ofSeconds(10);
    private static final long TIMEOUT = 4 * SimRandom.SECOND;
    private static final long DETECTION = 4 * SimRandom.SECOND;

    final int machine;
    final String id;

    /** The gossip that it has joined, which all members of that cluster share. */
    List<SimHolder> members = List.of();

    boolean hasEnded;
    long frozenUntil;

    private final LeaseRun run;
    private final CoordinatorLease rules;
    private final Map<String, Long> heard = new HashMap<>();
    private boolean hasJoined;

    SimHolder(LeaseRun run, int machine, String id) {
        this.run = run;
        this.machine = machine;
        this.id = id;
        this.rules =
                new CoordinatorLease(new LeaseRow.Holder(id, "machine-" + machine, "", LEASE), Duration.ofSeconds(7));
    }

    /** A frozen process counts, because it may resume at any moment. */
    boolean serves() {
        return !hasEnded && hasJoined && now() < rules.servesUntilNanos();
    }

    boolean reaches(SimHolder other) {
        return !other.hasEnded && other.frozenUntil <= now() && run.areConnected(machine, other.machine);
    }

    void renew() {
        LeaseRow own = rules.nextRenewal(gossip(), now());
        ask(
                () -> run.table.renew(own),
                written -> ask(
                        run.table::rows,
                        rows -> carryOut(rules.renewed(rows, now()).iterator(), own)));
    }

    private GossipView gossip() {
        members.stream().filter(this::reaches).forEach(other -> heard.put(other.id, now()));
        List<String> others = members.stream()
                .map(other -> other.id)
                .filter(other -> !other.equals(id))
                .toList();
        return new GossipView(
                hasJoined,
                others,
                others.stream()
                        .filter(other -> now() - heard.computeIfAbsent(other, any -> now()) > DETECTION)
                        .toList());
    }

    private void carryOut(Iterator<LeaseStep> steps, LeaseRow own) {
        if (!steps.hasNext()) {
            after(rules.pause().toNanos(), this::renew);
            return;
        }
        LeaseStep step = steps.next();
        run.log(() -> id + ": " + step);
        Consumer<Boolean> next = isChanged -> after(0, isChanged ? this::renew : () -> carryOut(steps, own));
        switch (step) {
            case LeaseStep.Found _ -> ask(() -> run.table.found(own), next);
            case LeaseStep.Enter(var cluster, var mustReach)
            when mustReach.stream().allMatch(row -> reaches(run.holder(row.id()))) ->
                ask(() -> run.table.enter(own, cluster), next);
            case LeaseStep.Expire(var row) -> ask(() -> run.table.expire(row), next);
            case LeaseStep.Enter _, LeaseStep.Join _, LeaseStep.Wait _, LeaseStep.Down _, LeaseStep.Resign _ -> {
                changeGossip(step);
                next.accept(false);
            }
        }
    }

    private void changeGossip(LeaseStep step) {
        switch (step) {
            case LeaseStep.Join join -> join(join.seeds());
            case LeaseStep.Down(var member) -> members.remove(run.holder(member));
            case LeaseStep.Resign _ -> {
                ask(() -> run.table.release(id), released -> {});
                run.replace(this, SimRandom.SECOND);
            }
            case LeaseStep.Expire _, LeaseStep.Found _, LeaseStep.Enter _, LeaseStep.Wait _ -> {}
        }
    }

    private void join(List<LeaseRow> seeds) {
        Optional<SimHolder> seed = seeds.stream()
                .map(row -> run.holder(row.id()))
                .filter(this::reaches)
                .findFirst();
        if (seeds.isEmpty() || seed.isPresent()) {
            members = seed.map(member -> member.members).orElseGet(ArrayList::new);
            members.add(this);
            hasJoined = true;
        } else {
            after(SimRandom.SECOND, () -> join(seeds));
        }
    }

    /** A statement that times out may still take effect, also much later. */
    private <T> void ask(Supplier<T> statement, Consumer<T> then) {
        long away = run.databaseAwayFor(machine);
        if (away <= 0) {
            run.time().after(latency(), () -> {
                T answer = statement.get();
                after(latency(), () -> then.accept(answer));
            });
            return;
        }
        if (run.random.chance(0.2)) {
            run.time().after(away + run.random.nanos(TIMEOUT), () -> {
                T _ = statement.get();
            });
        }
        after(run.random.chance(0.5) ? TIMEOUT : 0, () -> {
            rules.failed();
            after(rules.pause().toNanos(), this::renew);
        });
    }

    private long latency() {
        return run.random.nanos(20 * SimRandom.MILLI);
    }

    private void after(long nanos, Runnable action) {
        run.time().after(nanos, () -> {
            if (frozenUntil > now()) {
                after(frozenUntil - now(), action);
            } else if (!hasEnded) {
                action.run();
            }
        });
    }

    private long now() {
        return run.time().now();
    }
}
