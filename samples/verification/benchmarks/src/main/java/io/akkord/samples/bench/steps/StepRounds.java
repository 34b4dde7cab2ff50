package io.akkord.samples.bench.steps;

import io.akkord.samples.bench.Medians;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/** Lets systems take short turns, so that a change in the machine's speed affects all of them alike. */
final class StepRounds {

    private static final Duration TURN = Duration.ofMillis(200);

    /** A round has this many turns of single effects for each system, or one turn of sequences. */
    private static final int SINGLE_TURNS = 5;

    /** Sequences are shorter while a JVM warms up, or they would take most of that time. */
    private static final int WARM_LENGTH = 100;

    static final List<Workload> SEQUENTIAL = List.of(Workload.ONE_EFFECT, Workload.FLAT_MAP, Workload.STEP_BY_STEP);

    private static final double NANOS_A_SECOND = 1e9;

    static final int CALLERS = 64;
    static final int CONCURRENT_STEPS = 5;

    /** The paced case starts 20 workflows a second. */
    private static final Duration PERIOD = Duration.ofMillis(50);

    private static final int PACED_RUNS_PER_TURN = 50;

    /** Long enough that the callers' last workflows, and the cleaning up that follows a turn, are a small part of it. */
    private static final Duration CONCURRENT_TURN = Duration.ofSeconds(5);

    /** What one system showed for one workload. */
    static final class Sample {
        private final List<Double> millis = new ArrayList<>();
        private final Duration age;
        private final List<Double> rates = new ArrayList<>();
        private Duration othersCpu = Duration.ZERO;

        private Sample(Duration age) {
            this.age = age;
        }

        /** The system's age before the first run. */
        Duration age() {
            return age;
        }

        int runs() {
            return millis.size();
        }

        double median() {
            return Medians.of(millis);
        }

        /** Workflows per second, in the median turn. */
        double rate() {
            return Medians.of(rates);
        }

        double p99() {
            return Medians.at(millis, 0.99);
        }

        /** How many cores the other systems used during these runs, for example to compile or to prune. */
        double othersCores() {
            return othersCpu.toMillis()
                    / millis.stream().mapToDouble(Double::doubleValue).sum();
        }
    }

    private final List<StepsProcess> systems;
    private final int length;
    private final Consumer<Duration> progress;

    /** @param progress gets the age of the youngest system whenever all have had a turn */
    StepRounds(List<StepsProcess> systems, int length, Consumer<Duration> progress) {
        this.progress = progress;
        this.systems = List.copyOf(systems);
        this.length = length;
    }

    /** Runs all workloads unmeasured until each system has reached this age. */
    void warmUntil(Duration age) {
        while (systems.stream().anyMatch(system -> system.age().compareTo(age) < 0)) {
            for (StepsProcess system : systems) {
                for (Workload workload : SEQUENTIAL) {
                    if (system.age().compareTo(age) < 0) {
                        system.turn(workload, Math.min(length, WARM_LENGTH), TURN.multipliedBy(turns(workload)));
                    }
                }
            }
            progress.accept(youngest());
        }
    }

    private static int turns(Workload workload) {
        return workload == Workload.ONE_EFFECT ? SINGLE_TURNS : 1;
    }

    Map<String, Sample> measure(Workload workload, int rounds) {
        return alternate(rounds * turns(workload), system -> system.turn(workload, length, TURN));
    }

    /** This many workflows of one step for each system, rounded up to whole turns. */
    Map<String, Sample> paced(int runs) {
        int perTurn = Math.min(runs, PACED_RUNS_PER_TURN);
        return alternate(
                (runs + perTurn - 1) / perTurn,
                system -> system.turn(Workload.TUTORIAL, 1, PERIOD.multipliedBy(perTurn), 1, PERIOD));
    }

    /** Runs many callers, first unmeasured until each system has reached this age. */
    Map<String, Sample> concurrent(Duration age, int rounds) {
        Function<StepsProcess, List<Double>> turn =
                system -> system.turn(Workload.TUTORIAL, CONCURRENT_STEPS, CONCURRENT_TURN, CALLERS, Duration.ZERO);
        while (systems.stream().anyMatch(system -> system.age().compareTo(age) < 0)) {
            alternate(1, turn);
        }
        return alternate(rounds, turn);
    }

    /** The samples by the names of their systems. The order of turns changes, so that each system follows each other one. */
    private Map<String, Sample> alternate(int turns, Function<StepsProcess, List<Double>> turn) {
        Map<String, Sample> samples = new LinkedHashMap<>();
        List<StepsProcess> order = new ArrayList<>(systems);
        for (int count = 0; count < turns; count++) {
            for (StepsProcess system : order) {
                Sample sample = samples.computeIfAbsent(system.name(), name -> new Sample(system.age()));
                Duration before = cpuTimeBeside(system);
                Duration age = system.age();
                List<Double> millis = turn.apply(system);
                sample.millis.addAll(millis);
                sample.rates.add(
                        millis.size() * NANOS_A_SECOND / system.age().minus(age).toNanos());
                sample.othersCpu = sample.othersCpu.plus(cpuTimeBeside(system)).minus(before);
            }
            Collections.reverse(order.subList(1, order.size()));
            progress.accept(youngest());
        }
        return samples;
    }

    private Duration youngest() {
        return systems.stream().map(StepsProcess::age).min(Duration::compareTo).orElseThrow();
    }

    private Duration cpuTimeBeside(StepsProcess running) {
        return systems.stream()
                .filter(system -> !system.equals(running))
                .map(StepsProcess::cpuTime)
                .reduce(Duration.ZERO, Duration::plus);
    }
}
