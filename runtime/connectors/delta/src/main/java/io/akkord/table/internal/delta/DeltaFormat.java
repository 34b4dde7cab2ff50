package io.akkord.table.internal.delta;

import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.lake.DeletionVector;
import io.akkord.table.internal.lake.LakeFormat;
import io.akkord.table.internal.lake.LakeSnapshot;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.schema.TableException;
import io.delta.kernel.internal.SnapshotImpl;
import io.delta.kernel.internal.actions.DeletionVectorDescriptor;
import io.delta.kernel.internal.deletionvectors.DeletionVectorUtils;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Delta Lake, whose log the Delta Kernel replays. */
public final class DeltaFormat implements LakeFormat {
    /** The kernel accepts some features that are the reader's job, so those that Akkord has implemented are listed here. */
    private static final Set<String> FEATURES = Set.of(
            "columnMapping",
            "deletionVectors",
            "timestampNtz",
            "typeWidening",
            "v2Checkpoint",
            "vacuumProtocolCheck",
            // These only allow types, and a query that needs a column of such a type is refused.
            "variantType",
            "variantShredding",
            "geospatial");

    @Override
    public String name() {
        return LakeSource.DELTA;
    }

    @Override
    public LakeSnapshot open(LakeSource source, Storage storage, Workspace workspace) throws IOException {
        DeltaLog log = new DeltaLog(storage, source.location());
        LakeSource.Choice choice = source.choice();
        long version = choice.time().isPresent()
                ? log.versionAt(choice.time().get())
                : log.version(choice.version().map(Long::valueOf));
        DeltaSnapshot snapshot = new TableAtVersion(log, version, workspace).forReading();
        if (choice.time().isPresent()
                && log.filesDisagree(version, choice.time().get())) {
            snapshot.addGuess(choice.time().get() + " selects version " + version + " by the times in the commits, but"
                    + " another by the times of their files, which Spark uses; choose the version by its number");
        }
        return snapshot;
    }

    static void requireReadable(SnapshotImpl snapshot, String location) {
        for (String feature : new TreeSet<>(snapshot.getProtocol().getReaderFeatures())) {
            if (!FEATURES.contains(feature.replaceFirst("-preview$", ""))) {
                throw new TableException(
                        "The Delta table " + location + " uses the feature " + feature + ", which is not supported");
            }
        }
    }

    @Override
    public long[] positions(DeletionVector vector, Storage storage) {
        DeltaLog log = new DeltaLog(storage, vector.location());
        DeletionVectorDescriptor descriptor = new DeletionVectorDescriptor(
                vector.descriptor().substring(0, 1),
                vector.descriptor().substring(1),
                Optional.of((int) vector.offset()).filter(offset -> offset >= 0),
                vector.bytes(),
                vector.rows());
        try {
            return DeletionVectorUtils.loadNewDvAndBitmap(
                            new KernelEngine(log, Optional.empty()), DeltaLog.ROOT, descriptor)
                    ._2
                    .toArray();
        } catch (RuntimeException e) {
            throw log.failure(e);
        }
    }
}
