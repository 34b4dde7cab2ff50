package io.akkord.persistence.verify;

import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.index.IndexCodec;
import io.akkord.persistence.leveldb.LevelDbFiles;
import io.akkord.persistence.leveldb.file.DatabaseFiles;
import io.akkord.persistence.leveldb.file.EntryLocator;
import io.akkord.persistence.leveldb.file.FileDamage;
import io.akkord.persistence.leveldb.file.FilePosition;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.LocalSnapshots;
import io.akkord.persistence.schema.CatalogueEventSchema;
import io.akkord.persistence.schema.CoordinationEventSchema;
import io.akkord.persistence.schema.EventSchema;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.IndexUnusableException;
import io.akkord.persistence.store.JournalUnavailableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks all histories of a LevelDB journal, the bytes of its files, the snapshots and the checkpoints. Reads only; no
 * process may have the journal open. Takes time in proportion to the bytes on disk. For one thread.
 */
public final class JournalCheck {

    private final Path journal;
    private final LocalSnapshots snapshots;
    private final StoreCheck store;
    private final DatabaseFiles files;
    private final Consumer<Finding> findings;
    private boolean historiesWhole = true;

    private JournalCheck(Path journal, Path snapshots, StoreCheck store, Consumer<Finding> findings) {
        this.journal = journal;
        this.snapshots = new LocalSnapshots(snapshots);
        this.store = store;
        this.files = DatabaseFiles.read(journal);
        this.findings = findings;
    }

    /**
     * Checks what is there, and hands each finding over as soon as it is made.
     *
     * @param wanted which persistence ids to check
     * @throws io.akkord.persistence.store.JournalUnavailableException if a process has the journal open, or it cannot
     *     be copied; a journal that is too damaged to be opened is a finding
     */
    public static void run(
            Path journal, Path snapshots, StoreCheck store, Predicate<String> wanted, Consumer<Finding> findings) {
        new JournalCheck(journal, snapshots, store, findings).run(wanted);
    }

    /** As above, for a caller that cannot decode values. */
    public static void run(
            Path journal,
            Path snapshots,
            StoreLocation checkpoints,
            Predicate<String> wanted,
            Consumer<Finding> findings) {
        run(journal, snapshots, new StoreCheck(checkpoints, bytes -> null), wanted, findings);
    }

    /** Checks the histories of a journal that has no files of its own, such as one in a database. */
    public static void run(GraphJournal histories, Predicate<String> wanted, Consumer<Finding> findings) {
        histories.persistenceIds().stream().filter(wanted).sorted().forEach(id -> {
            long[] events = new long[1];
            Optional<Damage> damage = histories.forEach(id, schemaOf(id), event -> events[0] = event.number());
            findings.accept(new Finding.History(id, events[0], damage, Optional.empty()));
        });
        checkNames(histories, wanted, findings);
        StateCheck.run(histories, wanted, findings);
    }

    /** There may be millions of names, so only damaged ones are told. */
    private static void checkNames(GraphJournal histories, Predicate<String> wanted, Consumer<Finding> findings) {
        try {
            histories.forEachName(name -> {
                try {
                    IndexCodec.decode(name);
                } catch (IndexUnusableException e) {
                    Optional.of(GraphHistories.idOfKey(name.key()))
                            .filter(wanted)
                            .ifPresent(id ->
                                    findings.accept(new Finding.Name(name.key(), String.valueOf(e.getMessage()))));
                }
            });
        } catch (UncheckedIOException e) {
            findings.accept(new Finding.Name(
                    "",
                    "the names of pruned graphs cannot be read: " + e.getMessage()
                            + "; restore the journal from a backup"));
        }
    }

    /** That of the history with this persistence id. */
    public static EventSchema<?> schemaOf(String id) {
        if (id.equals(CoordinationEventSchema.ID)) {
            return CoordinationEventSchema.INSTANCE;
        }
        return GraphHistories.isGraph(id) ? GraphEventSchema.INSTANCE : CatalogueEventSchema.INSTANCE;
    }

    private void run(Predicate<String> wanted) {
        try (GraphJournal histories = GraphJournal.open(journal)) {
            TreeSet<String> ids = new TreeSet<>(histories.persistenceIds());
            ids.addAll(histories.markedIds());
            ids.removeIf(wanted.negate());
            ids.forEach(id -> check(histories, id));
            checkNames(histories, wanted, finding -> tell(histories, finding));
            StateCheck.run(histories, id -> historiesWhole && wanted.test(id), finding -> tell(histories, finding));
            checkStreams(histories, wanted);
            if (!files.damages().isEmpty()) {
                histories.requireUnchanged();
            }
        } catch (JournalUnavailableException e) {
            unopenable(e, wanted);
        }
        files.damages().forEach(damage -> findings.accept(new Finding.Bytes(damage, verdict(damage))));
    }

    /** LevelDB refuses the directory as a whole; what the marks remember is then known to be lost. */
    private void unopenable(JournalUnavailableException cause, Predicate<String> wanted) {
        LevelDbFiles.requireClosed(journal);
        if (files.damages().isEmpty()) {
            throw cause;
        }
        historiesWhole = false;
        Optional<FilePosition> place = Optional.of(files.damages().getFirst().place());
        HighWaterMark.ids(HighWaterMark.directoryBeside(journal)).stream()
                .filter(wanted)
                .forEach(id -> findings.accept(
                        new Finding.History(id, 0, Optional.of(Damage.unreadable(id, 0, cause)), place)));
    }

    private Finding.Verdict verdict(FileDamage damage) {
        return damage.isInLog() && historiesWhole ? Finding.Verdict.HARMLESS : Finding.Verdict.DAMAGED;
    }

    private void check(GraphJournal histories, String id) {

        long[] events = new long[1];
        Optional<Damage> damage = histories.forEach(id, schemaOf(id), event -> events[0] = event.number());
        historiesWhole &= damage.isEmpty();
        tell(histories, new Finding.History(id, events[0], damage, damage.flatMap(found -> place(histories, found))));
        checkSnapshots(histories, id);
        if (GraphHistories.isGraph(id)) {
            store.graph(histories, id, finding -> tell(histories, finding));
        }
    }

    private void checkSnapshots(GraphJournal histories, String id) {
        try {
            List<LocalSnapshots.Candidate> candidates = snapshots.candidates(id);
            TreeSet<Long> numbers = new TreeSet<>();
            candidates.forEach(each -> numbers.add(each.number()));
            Map<Long, ChainPosition> marks = histories.marks(id, numbers);
            for (LocalSnapshots.Candidate each : candidates) {
                tell(
                        histories,
                        new Finding.Snapshot(
                                id,
                                each.file().getFileName().toString(),
                                each.number(),
                                problem(each, marks.get(each.number()))));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the snapshots of " + id + " cannot be listed", e);
        }
    }

    /** A snapshot must be of an event of this very history; behind a damage that can no longer be told. */
    private static Optional<String> problem(LocalSnapshots.Candidate candidate, @Nullable ChainPosition mark) {
        return candidate.problem().or(() -> {
            ChainPosition last = candidate.snapshot().orElseThrow().last();
            return mark == null || mark.equals(last)
                    ? Optional.empty()
                    : Optional.of("it was taken at " + last + ", but the journal has " + mark + " there");
        });
    }

    private void checkStreams(GraphJournal histories, Predicate<String> wanted) {
        try {
            Optional<BackupManifest> manifest =
                    historiesWhole ? BackupManifest.of(histories, journal) : Optional.empty();
            store.streams(histories)
                    .run(
                            wanted,
                            manifest.map(BackupManifest::stateFiles).orElse(Map.of()),
                            finding -> tell(histories, finding));
            if (histories.persistenceIds().stream().allMatch(wanted)) {
                String backup = journal.toAbsolutePath().resolveSibling("").toString();
                manifest.map(BackupManifest::flaws)
                        .orElse(List.of())
                        .forEach(flaw -> findings.accept(new Finding.Support("backup", backup, Optional.of(flaw))));
                manifest.map(BackupManifest::unaligned)
                        .filter(names -> !names.isEmpty())
                        .ifPresent(names -> findings.accept(new Finding.Unaligned(names)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the manifest of the backup beside " + journal + " cannot be read", e);
        }
    }

    /** What seems to be damaged may only have changed since the journal was copied. */
    private void tell(GraphJournal histories, Finding finding) {
        if (finding.verdict() == Finding.Verdict.DAMAGED) {
            histories.requireUnchanged();
        }
        findings.accept(finding);
    }

    private Optional<FilePosition> place(GraphJournal histories, Damage damage) {
        Optional<byte[]> before = histories.keyOf(damage.persistenceId(), Math.max(0, damage.number() - 1));
        return histories
                .keyOf(damage.persistenceId(), damage.number())
                .flatMap(key -> new EntryLocator(files).locate(key, before.orElseThrow()))
                .or(() -> files.damages().stream().map(FileDamage::place).findFirst());
    }
}
