package io.akkord.persistence.manage;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.execution.checkpoint.CheckpointException;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.DurableFiles;
import io.akkord.execution.checkpoint.ResultReader;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.leveldb.LevelDbRewriter;
import io.akkord.persistence.leveldb.LevelDbVersion;
import io.akkord.persistence.outbox.OutboxBackup;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.JournalUnavailableException;
import io.akkord.persistence.verify.BackupManifest;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the journal of a running cluster, with its stored results, sent code and stream state, into a directory that a coordinator can start from.
 *
 * <p>{@link HistoryDownloads} copies the histories up to one moment, so they are what a crash would have left. The catalogue is made
 * from the copies, so that it agrees with them. The rounds of a stream also depend on its state files, and {@link StreamCopy} copies
 * them together. The directory gets its name when it is whole. One thread.
 */
public final class Backup {

    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** How often a later moment is tried if a graph has outrun the copy. */
    private static final int MOST_ATTEMPTS = 10;

    /** Streams the stored result of a task to a reader that returns its CRC32C; empty if it is not there intact. */
    public interface ResultSource {
        Optional<Integer> read(GraphId graph, int task, ResultReader<Integer> reader);
    }

    /**
     * What was copied, and what was not.
     *
     * @param unfinished those of the graphs that go on after a restore
     * @param results stored results that the copies name
     * @param damaged histories that are left out
     * @param unread for each other history that is left out or may lack its latest events, the reason
     * @param missing stored results that are left out, for people
     * @param stateBytes the size of the streams' state files
     * @param brokenStreams for each stream that cannot continue from the backup, the reason
     * @param programs the number of programs whose sent code was copied
     * @param missingCode the graphs whose sent code is left out, for people
     * @param unaligned histories and streams that were not copied up to the same moment as the others
     */
    public record Report(
            int graphs,
            int unfinished,
            long events,
            long results,
            List<Damage> damaged,
            Map<String, String> unread,
            List<String> missing,
            long stateBytes,
            Map<String, String> brokenStreams,
            int programs,
            List<String> missingCode,
            List<String> unaligned) {}

    private final Path directory;
    private final BackupSource cluster;
    private final Map<String, StreamCopy> streams = new TreeMap<>();
    private final Set<String> unaligned = new TreeSet<>();
    private final Map<String, String> brokenStreams = new LinkedHashMap<>();
    private final StoreLocation store;
    private final CodeCopies code;
    private final HistoryDownloads downloads;
    private final Map<String, ChainPosition> ends = new LinkedHashMap<>();
    private final List<CatalogueEvent.GraphOpened> open = new ArrayList<>();
    private final List<CatalogueEvent.GraphClosed> closed = new ArrayList<>();
    private final List<Damage> damaged = new ArrayList<>();
    private final Map<String, String> unread = new LinkedHashMap<>();
    private final List<String> missing = new ArrayList<>();
    private final long nowMillis = System.currentTimeMillis();
    private long events;
    private long results;
    private long stateBytes;

    private Backup(Path directory, Optional<ResultSource> source, BackupSource cluster) {
        this.cluster = cluster;
        this.directory = directory;
        this.store = StoreLocation.of(directory.resolve("checkpoints"));
        this.code = new CodeCopies(cluster, store);
        this.downloads = new HistoryDownloads(spools(), source, new CheckpointStore(store), code);
    }

    /**
     * Makes a backup, or nothing. Only this account may read it.
     *
     * @param journal gives the journal as it is by then, each time
     * @param results empty if stored results are not to be copied. Those of streams always are, because a stream soon deletes them
     * @throws JournalUnavailableException if the directory is there already, or cannot be written
     */
    public static Report take(
            Supplier<GraphJournal> journal, Optional<ResultSource> results, BackupSource cluster, Path directory) {
        return take(journal, results, cluster, directory, Duration.ZERO);
    }

    /** @param patience how long to keep trying the graphs and streams that cannot be read, as during an outage */
    public static Report take(
            Supplier<GraphJournal> journal,
            Optional<ResultSource> results,
            BackupSource cluster,
            Path directory,
            Duration patience) {
        Path target = directory.toAbsolutePath().normalize();
        if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
            throw new JournalUnavailableException(target + " already exists; specify a new directory for the backup");
        }
        try {
            Path above = Files.createDirectories(Objects.requireNonNull(target.getParent()));
            Path unfinished = Files.createTempDirectory(above, target.getFileName() + ".unfinished-");
            try {
                Report report = new Backup(unfinished, results, cluster).write(journal, patience);
                OpenFiles.move(unfinished, target);
                DurableFiles.sync(above);
                return report;
            } finally {
                DurableFiles.deleteTree(unfinished);
            }
        } catch (IOException | UncheckedIOException e) {
            throw new JournalUnavailableException(
                    "the backup " + target + " cannot be written: " + e
                            + "; check the free disk space and the permissions",
                    e);
        }
    }

    private Report write(Supplier<GraphJournal> journal, Duration patience) throws IOException {
        Path copy = directory.resolve("journal");
        Files.createDirectory(spools());
        OutboxBackup outbox = OutboxBackup.beside(copy);
        outbox.copy(cluster::outboxRowBelow);
        for (Map.Entry<String, GraphId> program : outbox.programs().entrySet()) {
            code.add(program.getValue(), program.getKey());
        }
        try (LevelDbRewriter.NewJournal target = new LevelDbRewriter.NewJournal(copy)) {
            download(journal, patience);
            for (Map.Entry<String, StreamCopy> stream : streams.entrySet()) {
                add(stream.getKey(), stream.getValue(), target);
            }
            for (HistoryDownload download : downloads.all()) {
                add(download, target);
            }
            copyNames(journal.get(), target, copy);
            closed.sort(Comparator.comparingLong(CatalogueEvent.GraphClosed::wallMillis));
            CatalogueHistory catalogue =
                    CatalogueHistory.of(Stream.<CatalogueEvent>concat(open.stream(), closed.stream())
                            .toList());
            target.add(CatalogueHistory.ID, catalogue.without(Set.of(), nowMillis));
            ends.put(CatalogueHistory.ID, catalogue.end());
        }
        new HighWaterMarkChanges(Set.of(), ends).carryOut(HighWaterMark.directoryBeside(copy));
        DurableFiles.deleteTree(spools());
        writeManifest();
        DurableFiles.sync(directory);
        return new Report(
                open.size() + closed.size(),
                open.size(),
                events,
                results,
                damaged,
                unread,
                missing,
                stateBytes,
                brokenStreams,
                code.programs(),
                code.lacking(),
                List.copyOf(unaligned));
    }

    private void writeManifest() throws IOException {
        StateFiles state = new StateFiles(store);
        Map<String, Long> checksums = new TreeMap<>();
        for (String stream : streams.keySet()) {
            for (String file : state.of(stream)) {
                checksums.put(file, new SupportFiles(store).checksum(StateFiles.pathOf(file)));
                if (state.isDamaged(file)) {
                    brokenStreams.putIfAbsent(stream, StateFiles.pathOf(file) + " is damaged");
                }
            }
        }
        List<String> flaws = new ArrayList<>();
        damaged.forEach(damage -> flaws.add("the damaged history " + damage.persistenceId() + " was left out"));
        unread.forEach((id, why) -> flaws.add("the history " + id + " could not be copied: " + why));
        brokenStreams.forEach((stream, flaw) -> flaws.add("stream " + stream + " is incomplete: " + flaw));
        long journal = BackupManifest.digest(
                ends.keySet(), id -> Objects.requireNonNull(ends.get(id)).number());
        new BackupManifest(journal, checksums, flaws, List.copyOf(unaligned)).writeBeside(directory.resolve("journal"));
    }

    /**
     * Comes after the histories, because a graph gets the record of its name before it loses its history. The name of a graph that
     * ended after the backup's moment is left out, because it would prevent work from being repeated that the backup lacks.
     */
    private void copyNames(GraphJournal opened, LevelDbRewriter.NewJournal target, Path copy) throws IOException {
        try (GraphJournal histories = opened) {
            target.addNames(names -> histories.forEachName(name -> {
                if (downloads.keeps(name)) {
                    names.accept(name);
                }
            }));
            new LevelDbVersion(copy).makeCurrent();
        }
    }

    private Path spools() {
        return directory.resolve("histories");
    }

    /** Tries until the copies are of one moment, and waits for the graphs and streams that cannot be read. */
    private void download(Supplier<GraphJournal> journal, Duration patience) throws IOException {
        advance(journal);
        long began = System.nanoTime();
        int attempts = 0;
        for (boolean isFirst = true; ; isFirst = false) {
            boolean isLast = System.nanoTime() - began >= patience.toNanos();
            try {
                if (!isFirst && !downloads.cuts()) {
                    advance(journal);
                }
                align(journal, attempts + 1 < MOST_ATTEMPTS);
                if (isLast
                        || (!downloads.hasFailures()
                                && streams.values().stream().noneMatch(StreamCopy::isUnread))) {
                    if (unaligned.isEmpty() || ++attempts == MOST_ATTEMPTS) {
                        return;
                    }
                    continue;
                }
            } catch (AkkordException unlisted) {
                if (isLast || isFatal(unlisted)) {
                    throw unlisted;
                }
            }
            try {
                Thread.sleep(PAUSE.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the backup was interrupted");
            }
        }
    }

    /** Streams come first, so that the graphs which they have started or signalled are not behind them. */
    private void advance(Supplier<GraphJournal> journal) throws IOException {
        copyStreams(journal);
        try (GraphJournal histories = journal.get()) {
            downloads.advance(histories, idsBesideStreams(histories));
        }
    }

    /** @param mayStop whether there will be another attempt if this one fails */
    private void align(Supplier<GraphJournal> journal, boolean mayStop) throws IOException {
        copyStreams(journal);
        long earliestMillis = streams.values().stream()
                .flatMap(stream -> stream.histories().values().stream())
                .mapToLong(HistoryCopy::lastMillis)
                .reduce(0, Math::max);
        unaligned.clear();
        try (GraphJournal histories = journal.get()) {
            Set<String> names = streamsIn(histories);
            // The streams are asked meanwhile, because every delay lets more graphs outrun the moment.
            CompletableFuture<List<String>> outdated = CompletableFuture.supplyAsync(
                    () -> names.stream().filter(this::isOutdated).toList(), DaemonThreads.executor("akkord-backup"));
            try {
                downloads.align(histories, idsBesideStreams(histories), earliestMillis, mayStop);
            } finally {
                Results.await(outdated).forEach(stream -> unaligned.add("stream " + stream));
            }
        }
        unaligned.addAll(downloads.unaligned());
    }

    private boolean isOutdated(String stream) {
        StreamCopy copy = streams.get(stream);
        return copy == null || copy.isOutdated();
    }

    private void copyStreams(Supplier<GraphJournal> journal) throws IOException {
        Set<String> names;
        try (GraphJournal histories = journal.get()) {
            names = streamsIn(histories);
        }
        for (String name : names) {
            Path spools = spools().resolve("stream-" + streams.size());
            streams.computeIfAbsent(
                            name, first -> new StreamCopy(name, cluster, directory.resolve("checkpoints"), spools))
                    .update(journal, code);
        }
    }

    /** Includes the streams that were deleted after they were copied. */
    private Set<String> streamsIn(GraphJournal histories) {
        Set<String> names = new TreeSet<>(streams.keySet());
        histories.persistenceIds().forEach(id -> streamOf(id).ifPresent(names::add));
        return names;
    }

    private static Set<String> idsBesideStreams(GraphJournal histories) {
        return histories.persistenceIds().stream()
                .filter(id -> !id.equals(CatalogueHistory.ID) && streamOf(id).isEmpty())
                .collect(Collectors.toSet());
    }

    private static Optional<String> streamOf(String id) {
        return Optional.of(id)
                .filter(GraphHistories::isGraph)
                .map(GraphHistories::keyOf)
                .flatMap(StandingGraphs::streamOf);
    }

    /** Describes the failure to copy one graph or stream. A failure of the whole cluster or of the target is rethrown. */
    static String reasonToLeaveOut(RuntimeException failure) {
        if (isFatal(failure)) {
            throw failure;
        }
        return failure instanceof AkkordException ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    static boolean isFatal(RuntimeException failure) {
        return failure instanceof ClusterUnavailableException
                || failure instanceof UncheckedIOException
                || failure instanceof CheckpointException
                || Thread.currentThread().isInterrupted();
    }

    private void add(String stream, StreamCopy copy, LevelDbRewriter.NewJournal target) throws IOException {
        for (Map.Entry<String, HistoryCopy> round : copy.histories().entrySet()) {
            add(round.getKey(), round.getValue(), target);
        }
        copy.flaw().ifPresent(flaw -> brokenStreams.put(stream, flaw));
        stateBytes += copy.stateBytes();
    }

    private void add(HistoryDownload download, LevelDbRewriter.NewJournal target) throws IOException {
        String id = download.id;
        try {
            add(id, download.history().orElseThrow(() -> download.failure().orElseThrow()), target);
            download.lacking().forEach(task -> missing.add("task " + task + " of graph " + GraphHistories.graphOf(id)));
            download.failure()
                    .ifPresent(e -> unread.put(id, "the backup has only an earlier copy: " + reasonToLeaveOut(e)));
        } catch (RuntimeException e) {
            unread.put(id, reasonToLeaveOut(e));
        }
        if (!ends.containsKey(id)) {
            downloads.deleteResults(download);
        }
    }

    private void add(String id, HistoryCopy history, LevelDbRewriter.NewJournal target) throws IOException {
        if (history.damage().isPresent()) {
            damaged.add(history.damage().get());
        } else if (!history.isEmpty()) {
            for (String program : history.programs()) {
                code.add(GraphHistories.graphOf(id), program);
            }
            target.add(id, history.events());
            note(id, history);
        }
    }

    /** A scattered value counts as used now: when it was is not in its history. */
    private void note(String id, HistoryCopy history) {
        ends.put(id, history.end());
        events += history.events().size();
        results += history.stored().size();
        if (GraphHistories.isGraph(id)) {
            String graph = GraphHistories.graphOf(id).value();
            history.outcome()
                    .ifPresentOrElse(
                            end -> closed.add(new CatalogueEvent.GraphClosed(
                                    graph,
                                    end.outcome().name(),
                                    StandingGraphs.isScattered(graph) ? nowMillis : end.wallMillis())),
                            () -> open.add(new CatalogueEvent.GraphOpened(graph, nowMillis)));
        }
    }
}
