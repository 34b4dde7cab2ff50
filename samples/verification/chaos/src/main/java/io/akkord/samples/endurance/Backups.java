package io.akkord.samples.endurance;

import io.akkord.api.AkkordException;
import io.akkord.cluster.node.FileTrees;
import io.akkord.samples.orders.OrderStream;
import io.akkord.samples.orders.RestoredOrders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Takes and verifies the backups of a running cluster, and copies the sinks together with the last one. */
final class Backups {

    /** A backup with copies of the table and of both ledgers from the same moment. */
    record Snapshot(Path backup, Path sinks, RestoredOrders orders) {

        void restoreSinks(Data data) throws IOException {
            FileTrees.delete(data.tableFiles());
            copy(sinks.resolve("table"), data.tableFiles());
            copy(sinks.resolve("runs"), data.ledger());
            copy(sinks.resolve("orders"), orders.ledger());
        }
    }

    private final Path directory;
    private final Site site;
    private final Analyst analyst;
    private final Findings findings;
    private volatile Optional<Path> latest = Optional.empty();
    private int taken;

    Backups(Path directory, Site site, Analyst analyst, Findings findings) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.site = site;
        this.analyst = analyst;
        this.findings = findings;
    }

    /** Takes a backup while all jobs run, and deletes the one before. */
    void rotate() throws IOException, InterruptedException {
        Optional<Path> former = latest;
        latest = Optional.of(take());
        if (former.isPresent()) {
            FileTrees.delete(former.get());
        }
    }

    /** Returns the last backup of {@link #rotate}. */
    Optional<Path> latest() {
        return latest;
    }

    /** Pauses the stream, as the manual advises, while the other jobs go on. The log of the table is copied before its data. */
    Snapshot snapshot(OrderStream workflows, Data data) throws IOException, InterruptedException {
        analyst.stream().pause();
        RestoredOrders orders = workflows.beforeBackup();
        Path backup = take();
        Path sinks = Files.createDirectories(directory.resolve("sinks"));
        copy(data.ledger(), sinks.resolve("runs"));
        copy(orders.ledger(), sinks.resolve("orders"));
        Path table = Files.createDirectories(sinks.resolve("table"));
        copy(data.tableFiles().resolve("_delta_log"), table.resolve("_delta_log"));
        for (Path file : children(data.tableFiles())) {
            if (!file.endsWith("_delta_log")) {
                copy(file, table.resolve(file.getFileName()));
            }
        }
        analyst.stream().resume();
        return new Snapshot(backup, sinks, orders);
    }

    private synchronized Path take() throws IOException, InterruptedException {
        taken++;
        Path backup = directory.resolve("backup-" + taken);
        analyst.backUp(backup);
        try {
            site.run(List.of("journal", "verify", "--directory", backup.toString()))
                    .lines()
                    .filter(line -> line.startsWith("WARNING"))
                    .forEach(findings::warn);
        } catch (AkkordException damaged) {
            findings.addWrong(List.of("a backup was reported as complete, but " + damaged.getMessage()));
        }
        return backup;
    }

    /** The server keeps the ETag of an object in the attributes of its file. */
    private static void copy(Path from, Path to) throws IOException {
        try {
            Files.copy(from, to, StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.COPY_ATTRIBUTES);
        } catch (NoSuchFileException vacuumed) {
            return;
        }
        if (Files.isDirectory(to)) {
            for (Path child : children(from)) {
                copy(child, to.resolve(child.getFileName()));
            }
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.sorted().toList();
        }
    }
}
