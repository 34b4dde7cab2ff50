package io.akkord.cluster.cli.simulate;

import io.akkord.api.SettingsException;
import io.akkord.simulation.scenario.ClusterSpec;
import picocli.CommandLine.Option;

/** The options that describe a simulated cluster. */
final class SimulatedClusterOptions {

    private static final long NANOS_A_MICRO = 1_000;
    private static final long BYTES_A_MEGABIT = 125_000;
    private static final long MEBIBYTE = 1L << 20;

    @Option(
            names = "--workers",
            paramLabel = "N",
            defaultValue = "8",
            description = "Sets the number of simulated workers. Default: 8.")
    private int workers;

    @Option(
            names = "--slots",
            paramLabel = "N",
            defaultValue = "4",
            description = "Sets how many tasks each worker runs concurrently. Default: 4.")
    private int slots;

    @Option(
            names = "--memory-mib",
            paramLabel = "N",
            defaultValue = "8192",
            description = "Sets each worker's memory for results in MiB. Default: 8192.")
    private long memoryMebibytes;

    @Option(
            names = "--latency-micros",
            paramLabel = "N",
            defaultValue = "100",
            description = "Sets the latency of a message in microseconds. Default: 100.")
    private long latencyMicros;

    @Option(
            names = "--mbit",
            paramLabel = "N",
            defaultValue = "10000",
            description = "Sets each worker's network bandwidth in Mbit/s. Default: 10000.")
    private long megabits;

    @Option(
            names = "--commit-micros",
            paramLabel = "N",
            defaultValue = "1000",
            description = "Sets the duration of a journal commit in microseconds. Default: 1000.")
    private long commitMicros;

    /**
     * The cluster.
     *
     * @throws SettingsException if there can be none like it
     */
    ClusterSpec spec() {
        try {
            return new ClusterSpec(
                    workers,
                    slots,
                    memoryMebibytes * MEBIBYTE,
                    latencyMicros * NANOS_A_MICRO,
                    megabits * BYTES_A_MEGABIT,
                    commitMicros * NANOS_A_MICRO);
        } catch (IllegalArgumentException impossible) {
            throw new SettingsException(String.valueOf(impossible.getMessage()));
        }
    }
}
