package io.akkord.samples.bench.steps;

import io.akkord.samples.bench.Medians;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lets systems take short turns, so that a change in the machine's speed affects all of them alike. */
final class StepRounds {

    private static final Duration TURN = Duration.ofMillis(200);

    /** A round has this many turns of single effects for each system, or one turn of sequences. */
    private static final int SINGLE_TURNS = 5;

    /** Sequences are shorter while a JVM warms up, or they would take most of that time. */
    private static final int WARM_LENGTH = 100;

    /** What one system showed for one workload. */
    static final class Sample {
        private final List<Double> millis = new ArrayList<>();
        private final Duration age;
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

    StepRounds(List<StepsProcess> systems, int length) {
        this.systems = List.copyOf(systems);
        this.length = length;
    }

    /** Runs all workloads unmeasured until each system has reached this age. */
    void warmUntil(Duration age) {
        while (systems.stream().anyMatch(system -> system.age().compareTo(age) < 0)) {
            for (StepsProcess system : systems) {
                for (Workload workload : Workload.values()) {
                    if (system.age().compareTo(age) < 0) {
                        system.turn(workload, Math.min(length, WARM_LENGTH), TURN.multipliedBy(turns(workload)));
                    }
                }
            }
        }
    }

    private static int turns(Workload workload) {
        return workload == Workload.ONE_EFFECT ? SINGLE_TURNS : 1;
    }

    /** The samples by the names of their systems. The order of turns changes, so that each system follows each other one. */
    Map<String, Sample> measure(Workload workload, int rounds) {
        Map<String, Sample> samples = new LinkedHashMap<>();
        List<StepsProcess> order = new ArrayList<>(systems);
        for (int turn = 0; turn < rounds * turns(workload); turn++) {
            for (StepsProcess system : order) {
                Sample sample = samples.computeIfAbsent(system.name(), name -> new Sample(system.age()));
                Duration before = cpuTimeBeside(system);
                sample.millis.addAll(system.turn(workload, length, TURN));
                sample.othersCpu = sample.othersCpu.plus(cpuTimeBeside(system)).minus(before);
            }
            Collections.reverse(order.subList(1, order.size()));
        }
        return samples;
    }

    private Duration cpuTimeBeside(StepsProcess running) {
        return systems.stream()
                .filter(system -> !system.equals(running))
                .map(StepsProcess::cpuTime)
                .reduce(Duration.ZERO, Duration::plus);
    }
}
