package io.akkord.core.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.scaling.PoolWorker.State;
import io.akkord.core.scaling.ScalingPolicy.Observation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The policy over a platform that is slow and loses workers, while the work changes and the scaler itself starts again. */
class RandomPoolsTest {
    private static final int CALM_SECONDS = 600;

    @Test
    void aPoolKeepsItsBoundsAndItsResultsAndSettlesAtWhatIsDesired() {
        int drained = 0;
        for (int seed = 0; seed < 100; seed++) {
            Run run = new Run(seed);
            run.storm();
            run.calm(run.rules.maximum());
            run.calm(0);
            drained += run.drained;
        }
        assertThat(drained).isGreaterThan(500);
    }

    private static final class Run {
        private final int seed;
        private final SplittableRandom random;
        private final ScalingRules rules;
        private final Map<String, PoolWorker> pool = new TreeMap<>();
        private ScalingPolicy policy;
        private int second;
        private int names;
        private int drained;

        Run(int seed) {
            this.seed = seed;
            random = new SplittableRandom(seed);
            int maximum = 1 + random.nextInt(8);
            int minimum = random.nextBoolean() ? 0 : random.nextInt(maximum + 1);
            rules = new ScalingRules(
                    minimum,
                    maximum,
                    Integer.MAX_VALUE,
                    Duration.ofSeconds(1 + random.nextInt(30)),
                    Duration.ofSeconds(20));
            policy = new ScalingPolicy(rules);
        }

        void storm() {
            int desired = 0;
            for (int i = 0; i < 1_000; i++) {
                if (random.nextInt(40) == 0) {
                    desired = random.nextBoolean() ? 0 : random.nextInt(12);
                }
                if (random.nextInt(200) == 0) {
                    policy = new ScalingPolicy(rules);
                }
                int working = desired;
                pool.values().removeIf(worker -> random.nextInt(worker.state() == State.LEAVING ? 4 : 150) == 0);
                pool.replaceAll((name, worker) -> random.nextInt(8) == 0 ? next(worker, working) : worker);
                decide(desired);
            }
        }

        void calm(int desired) {
            for (int i = 0; i < CALM_SECONDS; i++) {
                pool.values().removeIf(worker -> worker.state() == State.LEAVING);
                pool.replaceAll((name, worker) -> new PoolWorker(name, State.IDLE, 0));
                decide(desired);
            }
            assertThat(pool).as("seed %d", seed).hasSize(Math.max(desired, rules.minimum()));
        }

        private PoolWorker next(PoolWorker worker, int desired) {
            State state = switch (worker.state()) {
                case QUEUED -> State.STARTING;
                case LEAVING -> State.LEAVING;
                default -> random.nextInt(8) < desired ? State.BUSY : State.IDLE;
            };
            return new PoolWorker(worker.name(), state, state.hasJoined() ? random.nextInt(3) : 0);
        }

        private void decide(int desired) {
            ScalingDecision decision = policy.decide(
                    new Observation(desired, List.copyOf(pool.values()), false), second++ * 1_000_000_000L);
            boolean holdsResults = pool.values().stream().anyMatch(worker -> worker.resultBytes() > 0);
            decision.stop().forEach(name -> leave(name, State::isComing));
            decision.drain().forEach(name -> leave(name, state -> state == State.IDLE));
            for (int i = 0; i < decision.start(); i++) {
                String name = "w" + names++;
                pool.put(name, new PoolWorker(name, State.QUEUED, 0));
            }
            check(pool.size() <= rules.maximum(), "at most the maximum");
            long staying = count(state -> state != State.LEAVING);
            check(decision.start() == 0 || staying <= Math.max(desired, rules.minimum()), "no more than desired");
            if (!decision.drain().isEmpty()) {
                drained++;
                check(staying >= Math.max(rules.minimum(), Math.min(desired, rules.maximum())), "enough stay");
                check(count(State::isComing) == 0, "those that have not joined go first");
                check(!holdsResults || count(State::hasJoined) > 0, "somebody takes the results");
            }
        }

        private void leave(String name, Predicate<State> allowed) {
            check(allowed.test(pool.get(name).state()), "one that may goes");
            pool.put(name, new PoolWorker(name, State.LEAVING, pool.get(name).resultBytes()));
        }

        private long count(Predicate<State> wanted) {
            return pool.values().stream().map(PoolWorker::state).filter(wanted).count();
        }

        private void check(boolean holds, String what) {
            if (!holds) {
                throw new AssertionError(
                        "seed " + seed + ", second " + second + ": not so that " + what + " in " + pool);
            }
        }
    }
}
