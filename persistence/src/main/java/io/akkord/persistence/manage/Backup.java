package io.akkord.persistence.manage;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.StandingGraphs;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.api.internal.os.OpenFiles;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.graph.ClusterVersion;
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
import io.akkord.persistence.store.HistoryChangedException;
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
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Copies the journal of a running cluster, with its stored results, sent code and stream state, into a directory that a coordinator can start from.
 *
 * <p>Each history is copied up to one of its commits, so it is what a crash at that moment would have left. Histories do not depend
 * on each other's state, but may name graphs that began meanwhile, as a schedule names its runs: the ids are listed a second time. The
 * catalogue is made from the copies, so that it agrees with them. The rounds of a stream do depend on each other, and
 * {@link StreamCopy} copies them together. The directory gets its name when it is whole. One thread.
 */
public final class Backup {

    private static final Duration PAUSE = Duration.ofSeconds(2);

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
     * @param unread for each other history that is left out, why it could not be copied
     * @param missing stored results that are left out, for people
     * @param stateBytes the size of the streams' state files
     * @param brokenStreams for each stream that cannot continue from the backup, the reason
     * @param programs the number of programs whose sent code was copied
     * @param missingCode the graphs whose sent code is left out, for people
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
            List<String> missingCode) {}

    private final Path directory;
    private final Optional<ResultSource> source;
    private final BackupSource cluster;
    private final Set<String> seenStreams = new HashSet<>();
    private final Map<String, String> brokenStreams = new LinkedHashMap<>();
    private final CheckpointStore checkpoints;
    private final StoreLocation store;
    private final CodeCopies code;
    private final Set<String> seen = new HashSet<>(Set.of(CatalogueHistory.ID));
    private final Map<String, ChainPosition> ends = new LinkedHashMap<>();
    private final List<CatalogueEvent.GraphOpened> open = new ArrayList<>();
    private final List<CatalogueEvent.GraphClosed> closed = new ArrayList<>();
    private final List<Damage> damaged = new ArrayList<>();
    private final Map<String, String> unread = new LinkedHashMap<>();
    private final Set<String> unreadStreams = new HashSet<>();
    private final List<String> missing = new ArrayList<>();
    private final long nowMillis = System.currentTimeMillis();
    private long events;
    private long results;
    private long stateBytes;

    private Backup(Path directory, Optional<ResultSource> source, BackupSource cluster) {
        this.cluster = cluster;
        this.directory = directory;
        this.source = source;
        this.store = StoreLocation.of(directory.resolve("checkpoints"));
        this.checkpoints = new CheckpointStore(store);
        this.code = new CodeCopies(cluster, store);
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
            copyNew(journal, target);
            copyRest(journal, target, patience);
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
                code.lacking());
    }

    private void writeManifest() throws IOException {
        StateFiles state = new StateFiles(store);
        Map<String, Long> checksums = new TreeMap<>();
        for (String stream : seenStreams) {
            for (String file : state.of(stream)) {
                checksums.put(file, new SupportFiles(store).checksum(StateFiles.pathOf(file)));
                if (state.isDamaged(file)) {
                    brokenStreams.putIfAbsent(stream, StateFiles.pathOf(file) + " is damaged");
                }
            }
        }
        List<String> flaws = new ArrayList<>();
        damaged.forEach(damage -> flaws.add("the damaged history " + damage.persistenceId() + " was left out"));
        unread.forEach((id, why) -> flaws.add("the history " + id + " was left out: " + why));
        brokenStreams.forEach((stream, flaw) -> flaws.add("stream " + stream + " is incomplete: " + flaw));
        long journal = BackupManifest.digest(
                ends.keySet(), id -> Objects.requireNonNull(ends.get(id)).number());
        new BackupManifest(journal, checksums, flaws).writeBeside(directory.resolve("journal"));
    }

    /** After the histories, because a graph gets the record of its name before it loses its history. */
    private static void copyNames(GraphJournal opened, LevelDbRewriter.NewJournal target, Path copy)
            throws IOException {
        try (GraphJournal histories = opened) {
            boolean hasNames = target.addNames(histories::forEachName) > 0;
            // A backup that is taken before an upgrade is finished must still open with the older release.
            int version = Math.max(histories.clusterVersion(), hasNames ? ClusterFeature.KEPT_NAMES.version() : 0);
            if (version > ClusterVersion.OLDEST) {
                new LevelDbVersion(copy).raise(version);
            }
        }
    }

    private Path spools() {
        return directory.resolve("histories");
    }

    /** Copies the graphs that have begun meanwhile, and those that could not be read. */
    private void copyRest(Supplier<GraphJournal> journal, LevelDbRewriter.NewJournal target, Duration patience)
            throws IOException {
        long began = System.nanoTime();
        while (true) {
            boolean isLast = System.nanoTime() - began >= patience.toNanos();
            try {
                copyNew(journal, target);
                if (isLast || (unread.isEmpty() && unreadStreams.isEmpty())) {
                    return;
                }
            } catch (AkkordException unlisted) {
                if (isLast
                        || unlisted instanceof ClusterUnavailableException
                        || unlisted instanceof CheckpointException) {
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

    private void copyNew(Supplier<GraphJournal> journal, LevelDbRewriter.NewJournal target) throws IOException {
        try (GraphJournal histories = journal.get()) {
            Set<String> ids = histories.persistenceIds();
            // A graph that was deleted after a failed try is not missing from the backup.
            unread.keySet().retainAll(ids);
            seenStreams.removeAll(unreadStreams);
            brokenStreams.keySet().removeAll(unreadStreams);
            unreadStreams.clear();
            for (String id : ids) {
                Optional<String> stream = Optional.of(id)
                        .filter(GraphHistories::isGraph)
                        .map(GraphHistories::keyOf)
                        .flatMap(StandingGraphs::streamOf);
                if (stream.isEmpty() && !seen.contains(id)) {
                    new Copying(histories, id, target).run();
                } else if (stream.isPresent() && seenStreams.add(stream.get())) {
                    StreamCopy.Outcome copy = copyStream(stream.get(), journal);
                    for (Map.Entry<String, HistoryCopy> round : copy.histories().entrySet()) {
                        new Copying(histories, round.getKey(), target).add(round.getValue(), Optional.empty());
                    }
                    copy.flaw().ifPresent(flaw -> brokenStreams.put(stream.get(), flaw));
                    stateBytes += copy.stateBytes();
                }
            }
        }
    }

    private StreamCopy.Outcome copyStream(String stream, Supplier<GraphJournal> journal) throws IOException {
        try {
            return new StreamCopy(stream, cluster, directory.resolve("checkpoints"), spools()).take(journal);
        } catch (RuntimeException e) {
            unreadStreams.add(stream);
            return new StreamCopy.Outcome(Map.of(), 0, Optional.of("it is left out: " + reasonToLeaveOut(e)));
        }
    }

    /** Describes the failure to copy one graph or stream. A failure of the whole cluster or of the target is rethrown. */
    private static String reasonToLeaveOut(RuntimeException failure) {
        if (failure instanceof ClusterUnavailableException
                || failure instanceof UncheckedIOException
                || failure instanceof CheckpointException
                || Thread.currentThread().isInterrupted()) {
            throw failure;
        }
        return failure instanceof AkkordException ? String.valueOf(failure.getMessage()) : failure.toString();
    }

    /** One history and its stored results. */
    private final class Copying {
        final GraphJournal histories;
        final String id;
        final LevelDbRewriter.NewJournal target;
        final ResultCopies copies;
        boolean hasMissed;

        Copying(GraphJournal histories, String id, LevelDbRewriter.NewJournal target) {
            this.histories = histories;
            this.id = id;
            this.target = target;
            this.copies = new ResultCopies(id, checkpoints);
        }

        /** A history that cannot be copied is tried again with the next listing. */
        void run() {
            try {
                histories.readAgainIfChanged(id, this::copy);
                unread.remove(id);
            } catch (RuntimeException e) {
                unread.put(id, reasonToLeaveOut(e));
            }
        }

        private void copy() {
            try {
                add(HistoryCopy.of(histories, id, spools().resolve("history")), source);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        void add(HistoryCopy history, Optional<ResultSource> stored) throws IOException {
            if (history.damage().isPresent()) {
                seen.add(id);
                damaged.add(history.damage().get());
            } else if (!history.isEmpty()) {
                stored.ifPresent(from -> copyResults(from, history));
                for (String program : history.programs()) {
                    code.add(graph(), program);
                }
                target.add(id, history.events());
                note(history);
            }
        }

        /** A result goes when its graph ends or is deleted: one counts as missing if a later reading still names it. */
        private void copyResults(ResultSource from, HistoryCopy history) {
            List<Integer> lacking = copies.fetch(from, history);
            if (!lacking.isEmpty() && !hasMissed) {
                hasMissed = true;
                throw new HistoryChangedException(id, history.end().number());
            }
            lacking.forEach(task -> missing.add("task " + task + " of graph " + graph()));
        }

        private GraphId graph() {
            return GraphHistories.graphOf(id);
        }

        /** A scattered value counts as used now: when it was is not in its history. */
        private void note(HistoryCopy history) {
            seen.add(id);
            ends.put(id, history.end());
            events += history.events().size();
            results += history.stored().size();
            if (GraphHistories.isGraph(id)) {
                String graph = graph().value();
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
}
