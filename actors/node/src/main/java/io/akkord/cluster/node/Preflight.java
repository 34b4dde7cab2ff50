package io.akkord.cluster.node;

import io.akkord.actors.measure.MeasurementFiles;
import io.akkord.actors.node.NodeSettings.Storage;
import io.akkord.api.SettingsException;
import io.akkord.cluster.check.ClockSkewCheck;
import io.akkord.cluster.check.CoordinatorProbe;
import io.akkord.cluster.check.Finding;
import io.akkord.cluster.check.LocalEndpointCheck;
import io.akkord.cluster.check.ProbeResult;
import io.akkord.cluster.data.DataDirectories;
import io.akkord.cluster.settings.FileNameEncoding;
import io.akkord.cluster.settings.MisspeltAkkaKeys;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.execution.checkpoint.Bucket;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.TransientNotes;
import io.akkord.execution.log.Notice;
import io.akkord.execution.rows.StoreDatabase;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.leveldb.LevelDbPreflight;
import io.akkord.persistence.manage.JournalEdit;
import io.akkord.persistence.migration.PostgresMigration;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import io.akkord.persistence.replay.LocalSnapshots;
import io.akkord.persistence.results.PostgresRows;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What can be found out before an actor system starts, and would otherwise show as a timeout much later. */
final class Preflight {

    private static final Logger LOG = LoggerFactory.getLogger(Preflight.class);

    private Preflight() {}

    /**
     * Makes the directories of the node and tries its journal, which is migrated if an earlier release wrote it.
     *
     * @return gives up the node's claim to its journal, and must be run once the journal is closed
     * @throws io.akkord.persistence.store.JournalUnavailableException if the journal cannot be used
     * @throws NodeStartException if another directory, or the bucket of the checkpoints, cannot be
     */
    static Runnable check(NodePlan plan) {
        Storage storage = plan.settings().storage();
        if (plan.is(Role.COORDINATOR) || plan.is(Role.WORKER)) {
            FileNameEncoding.requireKnown(plan.directory());
        }
        if (!plan.isAlone()) {
            MisspeltAkkaKeys.in(plan.config()).forEach(Notice::give);
            plan.settings().transfer().handshake().prepare();
            requireNoUser(plan);
            requireOwnEnd(plan);
            requireNoRefusal(plan);
        }
        boolean stores = plan.is(Role.COORDINATOR) || plan.is(Role.WORKER);
        Optional<Path> checkpoints = storage.checkpoints().directory();
        if (stores && checkpoints.isEmpty()) {
            probe(new Bucket(storage.checkpoints(), false));
        }
        Runnable release = plan.is(Role.COORDINATOR) ? reserveJournal(plan, storage) : () -> {};
        try {
            if (plan.is(Role.COORDINATOR) && plan.database().isEmpty()) {
                tidyBesideJournal(storage);
            }
            if (stores) {
                checkpoints.ifPresent(directory -> make("akkord.storage.checkpoints", directory));
                keepPrivate(plan, storage);
            }
            return release;
        } catch (RuntimeException e) {
            release.run();
            throw e;
        }
    }

    private static void keepPrivate(NodePlan plan, Storage storage) {
        DataDirectories directories = DataDirectories.of(plan.config());
        List<Path> own = new ArrayList<>(List.of(plan.settings().code().kept()));
        List<Path> places = plan.is(Role.WORKER) ? List.of(storage.spill(), storage.executing()) : List.of();
        storage.checkpoints().directory().ifPresent(own::add);
        if (plan.is(Role.COORDINATOR)) {
            own.add(MeasurementFiles.beside(storage.journal()).directory());
        }
        if (plan.is(Role.COORDINATOR) && plan.database().isEmpty()) {
            own.addAll(
                    List.of(storage.journal(), HighWaterMark.directoryBeside(storage.journal()), storage.snapshots()));
        }
        own.forEach(directories::create);
        places.forEach(directories::create);
        directories.protectBase(plan.directory());
        own.forEach(directories::protect);
        places.stream().filter(place -> place.startsWith(plan.directory())).forEach(directories::protect);
        plan.settings()
                .access()
                .audit()
                .filter(any -> plan.is(Role.COORDINATOR))
                .ifPresent(directories::protect);
    }

    /** Fails if nobody could connect to this process, whatever its ports are. */
    static void requireOwnEnd(NodePlan plan) {
        LocalEndpointCheck own = new LocalEndpointCheck(plan);
        own.foreignAddress().ifPresent(finding -> {
            throw new NodeStartException(finding.text(), null);
        });
        own.certificate().filter(Finding::isFailure).ifPresent(finding -> {
            throw new SettingsException(finding.text());
        });
    }

    /** Nodes have all rights. */
    private static void requireNoUser(NodePlan plan) {
        SettingsReader.tls(plan.config()).flatMap(files -> files.get().user()).ifPresent(user -> {
            throw new SettingsException("the certificate in akkord.tls.certificate is that of the user " + user
                    + ", for commands and Akkord.connect(). A node needs a certificate that was created"
                    + " without --user");
        });
    }

    /** A node waits for coordinators that are not there, but not for those that will never let it in. */
    private static void requireNoRefusal(NodePlan plan) {
        if (plan.join().isEmpty()) {
            return;
        }
        ProbeResult visit =
                CoordinatorProbe.ofNode(plan, CoordinatorProbe.PATIENCE).best(plan.join());
        if (visit.outcome() == ProbeResult.Outcome.REFUSED) {
            throw visit.refusal();
        }
        Optional.of(ClockSkewCheck.check(visit))
                .filter(Finding::isFailure)
                .map(Finding::text)
                .ifPresent(Notice::give);
    }

    /** The URL is left to the cause, which names it unless it holds a password. */
    static void probe(Bucket bucket) {
        try {
            bucket.probe();
        } catch (IOException | IllegalArgumentException e) {
            throw new NodeStartException(
                    "akkord.storage.checkpoints cannot be used (" + e.getMessage()
                            + "); every coordinator and worker must be able to write, read, list and delete there",
                    e);
        }
    }

    private static Runnable reserveJournal(NodePlan plan, Storage storage) {
        if (plan.database().isPresent()) {
            PostgresSchema schema = new PostgresSchema(plan.database().get());
            if (plan.discoversInDatabase()) {
                schema.createIfMissing();
            }
            PostgresMigration.run(plan.database().get());
            schema.checkForWriting("akkord preflight");
            findRows(plan.database().get(), storage);
            return () -> {};
        }
        JournalEdit.finish(storage.journal());
        boolean mayBeNative = plan.config().getBoolean("akka.persistence.journal.leveldb.native");
        return LevelDbPreflight.reserve(storage.journal(), plan.minFreeSpace(), mayBeNative)::close;
    }

    /** The node's greeting says from the first moment whether the database holds results. */
    private static void findRows(PostgresAccess access, Storage storage) {
        StoreDatabase database = storage.checkpoints().database();
        if (database != null) {
            PostgresRows.probe(database, access);
        }
    }

    private static void tidyBesideJournal(Storage storage) {
        make("akkord.storage.snapshots", storage.snapshots());
        setForeignSnapshotsAside(storage);

        // This coordinator is the only one, and has no graphs yet.
        new TransientNotes(HighWaterMark.directoryBeside(storage.journal()))
                .deleteResults(new CheckpointStore(storage.checkpoints()));
    }

    /**
     * A journal that was restored from a backup ends before snapshots that were made since: they are of events that it does not
     * have, and Akka would begin with them. Ids without a mark have no events to go with a snapshot: a deletion that was
     * broken off has left it, and the next graph of that id would begin with it.
     */
    private static void setForeignSnapshotsAside(Storage storage) {
        Path marks = HighWaterMark.directoryBeside(storage.journal());
        try {
            new LocalSnapshots(storage.snapshots())
                    .setAsideBehindMarks(marks)
                    .forEach(id ->
                            LOG.warn("snapshots of {} are set aside: they are newer than its last journal event", id));
        } catch (IOException e) {
            throw new NodeStartException("the snapshots in " + storage.snapshots() + " cannot be scanned", e);
        }
    }

    private static void make(String key, Path directory) {
        try {
            Files.createDirectories(directory);
        } catch (IOException e) {
            throw new NodeStartException(
                    "the directory " + directory + " of " + key + " cannot be created (" + e
                            + "); create it for this user, or set " + key + " to another directory",
                    e);
        }
        if (!Files.isWritable(directory)) {
            throw new NodeStartException(
                    "the directory " + directory + " of " + key + " cannot be written by this user; set " + key
                            + " to another directory, or share it and set akkord.storage.shared = on on every node",
                    null);
        }
    }
}
