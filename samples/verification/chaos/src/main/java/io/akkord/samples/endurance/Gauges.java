package io.akkord.samples.endurance;

import io.akkord.api.internal.os.Procfs;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.samples.support.DiskBytes;
import io.akkord.samples.support.Footprint;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Samples what a leak would increase, and compares the last third of a run with the second. Safe for use by several threads. */
final class Gauges {

    /** The medians of a gauge in the second and in the last third. */
    record Growth(long second, long last) {

        double percent() {
            return 100.0 * (last - second) / second;
        }
    }

    private record Sample(double seconds, long value) {}

    private static final int LARGEST_CLASSES = 200;

    private final Path directory;
    private final Map<String, List<Sample>> samples = new TreeMap<>();

    /** @param directory gets all samples as CSV, and the histograms of the heaps */
    Gauges(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
    }

    /** The histogram collects the garbage first, so the heap is that of the live objects. */
    void sampleNode(double seconds, String role, NodeProcess node) throws IOException, InterruptedException {
        Path jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd");
        Process process = new ProcessBuilder(jcmd.toString(), Long.toString(node.pid()), "GC.class_histogram")
                .redirectErrorStream(true)
                .start();
        List<String> histogram =
                process.inputReader(StandardCharsets.UTF_8).lines().toList();
        if (process.waitFor() != 0) {
            throw new IOException("jcmd cannot inspect " + node + ": " + histogram);
        }
        Files.write(
                directory.resolve(role + "-" + (long) seconds + ".txt"),
                histogram.subList(0, Math.min(LARGEST_CLASSES, histogram.size())));
        String total = histogram.getLast();
        add(role + "Heap", seconds, Long.parseLong(total.substring(total.lastIndexOf(' ') + 1)));
        add(role + "Resident", seconds, Footprint.resident(node.pid()));
        add(role + "Threads", seconds, count(Procfs.of(node.pid(), "task")));
        add(role + "OpenFiles", seconds, count(Procfs.of(node.pid(), "fd")));
    }

    void sampleStores(double seconds, Site site) throws IOException, SQLException {
        try (Connection connection = site.database().access().connect("akkord run endurance");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("SELECT sum(pg_total_relation_size(relid)) FROM pg_stat_user_tables")) {
            row.next();
            add("journal", seconds, row.getLong(1));
        }
        File[] folders = site.checkpointFiles().toFile().listFiles();
        // The folders of graphs are grouped by the first word of their names, so that the samples show what has grown.
        Map<String, Long> parts = Arrays.stream(folders == null ? new File[0] : folders)
                .collect(Collectors.groupingBy(
                        folder -> folder.getName().replaceFirst("(?<=.)[-.].*", ""),
                        Collectors.summingLong(folder -> DiskBytes.of(folder.toPath()))));
        add("checkpoints", seconds, parts.values().stream().reduce(0L, Long::sum));
        for (Map.Entry<String, Long> part : parts.entrySet()) {
            write("checkpoints/" + part.getKey(), seconds, part.getValue());
        }
    }

    private static long count(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.count();
        }
    }

    synchronized void add(String gauge, double seconds, long value) throws IOException {
        samples.computeIfAbsent(gauge, first -> new ArrayList<>()).add(new Sample(seconds, value));
        write(gauge, seconds, value);
    }

    private synchronized void write(String gauge, double seconds, long value) throws IOException {
        Files.writeString(
                directory.resolve("samples.csv"),
                gauge + "," + (long) seconds + "," + value + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }

    /** Returns the gauges that have samples in both thirds of a run of this length. */
    synchronized Map<String, Growth> growth(double seconds) {
        Map<String, Growth> growth = new TreeMap<>();
        samples.forEach((gauge, all) -> {
            long[] second = sorted(all, seconds / 3, seconds * 2 / 3);
            long[] last = sorted(all, seconds * 2 / 3, seconds);
            if (second.length > 0 && last.length > 0) {
                growth.put(gauge, new Growth(second[second.length / 2], last[last.length / 2]));
            }
        });
        return growth;
    }

    private static long[] sorted(List<Sample> all, double from, double to) {
        return all.stream()
                .filter(sample -> sample.seconds() >= from && sample.seconds() < to)
                .mapToLong(Sample::value)
                .sorted()
                .toArray();
    }
}
