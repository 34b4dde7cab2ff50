package io.akkord.cluster.cli.simulate;

import io.akkord.api.GraphOptions;
import io.akkord.cluster.cli.output.Json;
import io.akkord.simulation.quality.LowerBound;
import io.akkord.simulation.quality.Policy;
import io.akkord.simulation.quality.QualityStudy;
import io.akkord.simulation.recorded.Forecast;
import io.akkord.simulation.recorded.RecordedRun;
import java.util.List;
import java.util.Locale;

/**
 * A run, simulated as it was and on another cluster.
 *
 * @param before as it was, which shows how far the simulation is off
 */
public record WhatIf(RecordedRun run, int workers, int slots, GraphOptions how, Forecast before, Forecast after) {

    private static final double NANOS_A_SECOND = 1e9;

    public static WhatIf of(RecordedRun run, int workers, int slots, long bytesPerSecond, GraphOptions how) {
        return new WhatIf(
                run,
                workers,
                slots,
                how,
                Forecast.asItWas(run, QualityStudy.USUAL),
                Forecast.on(run, workers, slots, bytesPerSecond, how, QualityStudy.USUAL));
    }

    private double boundSeconds() {
        return (run.startupNanos()
                        + LowerBound.of(run.workload(), workers * slots).nanos())
                / NANOS_A_SECOND;
    }

    public Json json(String graph) {
        return Json.object()
                .put("graph", graph)
                .put("tasks", run.workload().taskCount())
                .put("realWorkers", run.workers())
                .put("realSlots", run.slots())
                .put("realSeconds", run.realNanos() / NANOS_A_SECOND)
                .put("simulatedSeconds", before.nanos() / NANOS_A_SECOND)
                .put("errorPercent", before.errorPercent(run))
                .put("startupSeconds", run.startupNanos() / NANOS_A_SECOND)
                .put("overheadMicros", run.overheadNanos() / 1000.0)
                .put("latencyMicros", run.latencyNanos() / 1000.0)
                .put("commitMillis", run.commitNanos() / 1e6)
                .put("bandwidthGbit", run.bytesPerSecond() * (double) Byte.SIZE / 1e9)
                .put("lives", run.lives())
                .put("workers", workers)
                .put("slots", slots)
                .put("strategy", Policy.label(how.sharding()))
                .put("ordering", Policy.label(how.ordering()))
                .put("predictedSeconds", after.nanos() / NANOS_A_SECOND)
                .put("lowerBoundSeconds", boundSeconds())
                .put("predictedBytesMoved", after.bytesMoved())
                .put("predictedPeakBytes", after.peakBytes());
    }

    List<String> lines() {
        return List.of(
                String.format(
                        Locale.ROOT,
                        "really      %9.3f s  %s",
                        run.realNanos() / NANOS_A_SECOND,
                        on(run.workers(), run.slots(), run.options())),
                String.format(
                        Locale.ROOT,
                        "simulated   %9.3f s  on the same cluster, so the error is %+.1f %%",
                        before.nanos() / NANOS_A_SECOND,
                        before.errorPercent(run)),
                String.format(
                        Locale.ROOT,
                        "predicted   %9.3f s  %s; no schedule takes less than %.3f s",
                        after.nanos() / NANOS_A_SECOND,
                        on(workers, slots, how),
                        boundSeconds()));
    }

    private static String on(int workers, int slots, GraphOptions how) {
        return "on " + workers + " workers of " + slots + " slots, " + Policy.label(how.sharding()) + "/"
                + Policy.label(how.ordering());
    }
}
