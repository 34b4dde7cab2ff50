package io.akkord.samples.support;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.os.Procfs;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.cluster.process.ProcessCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * What a worker has taken since it started, in bytes; the first two are 0 except on Linux.
 *
 * @param written to its disk, exchanges included
 * @param spilled by operations that lacked working memory
 */
public record Footprint(long peakResident, long written, long spilled) {
    /** Workers are asked by their addresses, and one that hears nothing from a busy coordinator would take a new one. */
    public static final String KEEP_ADDRESSES = "akkord.worker.orphan-after=5 minutes";

    /** Asks each worker, by a task. */
    public static Footprint of(ProcessCluster cluster, Session session) {
        return cluster.workers().stream()
                .map(worker -> TaskOptions.DEFAULT.withNode(worker.address().toString()))
                .map(there -> session.compute(Task.call(Footprint::here).withOptions(there)))
                .reduce(Footprint::and)
                .orElseThrow();
    }

    /** Only the highest peak, for which no worker has to answer. */
    public static long peakResident(ProcessCluster cluster) throws IOException {
        long peak = 0;
        for (NodeProcess worker : cluster.workers()) {
            peak = Math.max(peak, peakResident(worker.pid()));
        }
        return peak;
    }

    /** Returns the bytes that a process has in memory now. */
    public static long resident(long pid) throws IOException {
        return figure(pid, "status", "VmRSS:") << 10;
    }

    private static long peakResident(long pid) throws IOException {
        return figure(pid, "status", "VmHWM:") << 10;
    }

    /** Of the worker that runs this as a task. */
    public static Footprint here() throws IOException {
        long pid = ProcessHandle.current().pid();
        return new Footprint(
                peakResident(pid),
                figure(pid, "io", "write_bytes:"),
                WorkerEnvironment.current().spilledBytes());
    }

    private static long figure(long pid, String file, String name) throws IOException {
        Path path = Procfs.of(pid, file);
        return Files.isReadable(path)
                ? Files.readAllLines(path).stream()
                        .filter(line -> line.startsWith(name))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .sum()
                : 0;
    }

    /** The higher peak, and the sums. */
    public Footprint and(Footprint other) {
        return new Footprint(
                Math.max(peakResident, other.peakResident), written + other.written, spilled + other.spilled);
    }
}
