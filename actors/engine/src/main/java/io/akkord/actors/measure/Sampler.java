package io.akkord.actors.measure;

import io.akkord.actors.statistics.WorkerMetrics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Measures a node. One thread at a time. */
public final class Sampler {

    /** They are told again and again, as old lines go. */
    private static final Duration SETTINGS_EVERY = Duration.ofMinutes(5);

    private static final Duration IDLE_EVERY = Duration.ofSeconds(9);
    private static final Duration IDLE_CPU = Duration.ofMillis(100);

    private final String worker;
    private final Supplier<WorkerMetrics> figures;
    private final TransferTally tally;
    private final OutputTally outputs;
    private final Supplier<List<Measurement.Setting>> settings;
    private long lastNanos;
    private long lastCpuNanos;
    private long settingsDueNanos;

    /** @param worker its id; empty if the node has none */
    public Sampler(
            String worker,
            Supplier<WorkerMetrics> figures,
            TransferTally tally,
            OutputTally outputs,
            Supplier<List<Measurement.Setting>> settings) {
        this.worker = worker;
        this.figures = figures;
        this.tally = tally;
        this.outputs = outputs;
        this.settings = settings;
    }

    /** Not in the constructor, for which the start of a node waits. */
    void begin() {
        cpuPercent();
        tellSettingsAgain();
    }

    /** Whether the process has done next to nothing since the last sample, and that is still recent enough to stand for the present. */
    boolean isIdle() {
        return System.nanoTime() - lastNanos < IDLE_EVERY.toNanos()
                && cpuNanos() - lastCpuNanos < IDLE_CPU.toNanos()
                && figures.get().tasks() == 0;
    }

    /** All since the last call. */
    List<Measurement> take(String node, List<String> unheard) {
        long now = System.currentTimeMillis();
        TransferTally.Taken moved = tally.take();
        List<Measurement> all = new ArrayList<>(outputs.take(node, now));
        for (Measurement.Transfer each : moved.transfers()) {
            all.add(new Measurement.Transfer(
                    node, each.millis(), each.way(), each.graph(), each.task(), each.micros(), each.bytes()));
        }
        WorkerMetrics load = figures.get();
        Runtime jvm = Runtime.getRuntime();
        all.add(new Measurement.Sample(
                node,
                now,
                worker,
                load.busySlots(),
                cpuPercent(),
                jvm.totalMemory() - jvm.freeMemory(),
                load.memoryBytes(),
                load.diskBytes(),
                moved.received(),
                Stream.concat(unheard.stream(), moved.unreachable().stream()).toList()));
        if (lastNanos - settingsDueNanos >= 0) {
            settingsDueNanos = lastNanos + SETTINGS_EVERY.toNanos();
            all.add(new Measurement.Settings(node, now, settings.get()));
        }
        return all;
    }

    /** For a coordinator that is new. */
    void tellSettingsAgain() {
        settingsDueNanos = lastNanos;
    }

    private int cpuPercent() {
        long nanos = System.nanoTime();
        long cpu = cpuNanos();
        long percent = 100 * (cpu - lastCpuNanos) / Math.max(1, nanos - lastNanos);
        lastNanos = nanos;
        lastCpuNanos = cpu;
        return (int) percent;
    }

    private static long cpuNanos() {
        return ProcessHandle.current()
                .info()
                .totalCpuDuration()
                .map(Duration::toNanos)
                .orElse(0L);
    }
}
