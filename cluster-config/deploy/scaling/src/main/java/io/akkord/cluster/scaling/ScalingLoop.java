package io.akkord.cluster.scaling;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.FencedLock;
import io.akkord.api.LockLostException;
import io.akkord.api.SharedVariable;
import io.akkord.api.WaitTimeoutException;
import io.akkord.cluster.cli.graph.Answers;
import io.akkord.cluster.cli.output.OutputLostException;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.cluster.scaling.PoolSurvey.Sight;
import io.akkord.core.admin.NodeReport;
import io.akkord.core.scaling.ScalingDecision;
import io.akkord.core.scaling.ScalingPolicy;
import io.akkord.execution.clock.AwakeClock;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Looks, has the policy decide, and carries that out, for as long as it holds the pool's lock in the cluster. It outlasts
 * coordinators and platforms that are away, and changes nothing while it cannot see.
 */
final class ScalingLoop {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration STAND_BY = Duration.ofSeconds(10);

    /** A decision is dropped if the lock takes longer than this to confirm, as it does during an outage. */
    private static final Duration STALE = Duration.ofSeconds(5);

    private final Pool pool;
    private final PoolSurvey survey;
    private final Scaler scaler;
    private final ClusterAccess cluster;
    private final ScalingLog log;
    private final String lockName;
    private boolean done;

    ScalingLoop(Pool pool, PoolSurvey survey, ClusterAccess cluster, ScalingLog log) {
        this.pool = pool;
        this.survey = survey;
        this.scaler = survey.scaler();
        this.cluster = cluster;
        this.log = log;
        this.lockName = "akkord-scaler-" + pool.name();
    }

    /** Until the thread is interrupted, or a pool that may have no workers has none. */
    void run() {
        FencedLock lock = cluster.session().coordination().lock(lockName);
        SharedVariable<String> guard = cluster.session().coordination().variable(lockName, String.class);
        // The first wait is short, so that a scaler says soon that it stands by.
        for (Duration wait = Duration.ofNanos(PAUSE_NANOS); goesOn(); wait = STAND_BY) {
            try {
                lock.run(wait, fence -> lead(guard.under(fence)));
            } catch (WaitTimeoutException taken) {
                log.note("another scaler manages the pool " + pool.name() + "; this one waits for its turn");
            } catch (LockLostException | ClusterUnavailableException e) {
                log.trouble(e);
                pause();
            }
        }
    }

    /** @param guard can be read only by the holder of the lock */
    private void lead(SharedVariable<String> guard) {
        log.note("this scaler manages the pool " + pool.name() + " of the cluster at " + pool.coordinators());
        ScalingPolicy policy = new ScalingPolicy(pool.rules());
        for (; goesOn(); pause()) {
            try {
                step(policy, guard);
            } catch (LockLostException | OutputLostException lost) {
                throw lost;
            } catch (IOException | AkkordException e) {
                log.trouble(e);
                // Nobody knows what was needed meanwhile.
                policy.forgetNeeds();
            }
        }
    }

    private void step(ScalingPolicy policy, SharedVariable<String> guard) throws IOException {
        Sight sight = survey.take();
        ScalingDecision decision = policy.decide(sight.look(), AwakeClock.nanoTime());
        if (!decision.changesNothing()) {
            long decided = AwakeClock.nanoTime();
            guard.get();
            if (AwakeClock.isOver(STALE, decided)) {
                log.note("the cluster was slow to answer, so the scaler checks the load again before it changes"
                        + " anything");
                policy.withdraw(decision);
                return;
            }
        }
        log.tell(sight.look().desired(), decision, scaler.logs());
        carryOut(decision, sight);
        done = pool.rules().maximum() == 0 && sight.look().pool().isEmpty();
    }

    private void carryOut(ScalingDecision decision, Sight sight) throws IOException {
        for (String name : decision.stop()) {
            scaler.stop(name);
        }
        for (String name : decision.drain()) {
            drain(name, Objects.requireNonNull(sight.nodes().get(name)));
        }
        if (decision.start() > 0) {
            scaler.start(decision.start());
        }
    }

    private void drain(String name, NodeReport node) throws IOException {
        if (scaler.restartsWorkers()) {
            scaler.stop(name);
        } else {
            Answers.of(cluster.askToLeave(node.address()));
        }
    }

    private boolean goesOn() {
        return !done && !Thread.currentThread().isInterrupted();
    }

    private static void pause() {
        LockSupport.parkNanos(PAUSE_NANOS);
    }
}
