package io.akkord.samples.bench.cluster;

import io.akkord.api.internal.os.Procfs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What some processes use together. Threads and connections are read from {@code /proc}, and are not a number on systems without it. */
record ProcessUsage(List<Long> pids) {

    private static final String ESTABLISHED = "01";
    private static final int STATE_COLUMN = 3;
    private static final int INODE_COLUMN = 9;

    double cpuSeconds() {
        return pids.stream()
                        .flatMap(pid ->
                                ProcessHandle.of(pid)
                                        .flatMap(process -> process.info().totalCpuDuration())
                                        .stream())
                        .mapToLong(Duration::toMillis)
                        .sum()
                / 1e3;
    }

    double threads() {
        return count("task", entry -> true);
    }

    /** The established TCP connections. One between two of these processes counts at both ends. */
    double connections() throws IOException {
        Set<String> established = new HashSet<>();
        long self = ProcessHandle.current().pid();
        for (Path table : List.of(Procfs.of(self, "net/tcp"), Procfs.of(self, "net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                String[] columns = line.strip().split(" +", -1);
                if (columns[STATE_COLUMN].equals(ESTABLISHED)) {
                    established.add("socket:[" + columns[INODE_COLUMN] + "]");
                }
            }
        }
        return count("fd", entry -> established.contains(target(entry)));
    }

    private static String target(Path link) {
        try {
            return Files.readSymbolicLink(link).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    private double count(String folder, Predicate<Path> counts) {
        long sum = 0;
        for (long pid : pids) {
            try (Stream<Path> entries = Files.list(Procfs.of(pid, folder))) {
                sum += entries.filter(counts).count();
            } catch (IOException notLinux) {
                return Double.NaN;
            }
        }
        return (double) sum;
    }
}
