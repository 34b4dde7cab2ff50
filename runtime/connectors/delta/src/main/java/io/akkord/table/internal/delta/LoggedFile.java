package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delta.kernel.internal.actions.AddFile;
import io.delta.kernel.internal.util.VectorUtils;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A data file as the log describes it.
 *
 * @param path a URI, usually relative to the table
 * @param partitionValues by physical names; an empty text stands for NULL
 */
public record LoggedFile(
        String path,
        Map<String, String> partitionValues,
        long bytes,
        long modified,
        Optional<String> statistics,
        Optional<Deletions> deletions) {

    /** A deletion vector, with the names that the log gives to its members. */
    public record Deletions(
            String storageType, String pathOrInlineDv, Optional<Integer> offset, int sizeInBytes, long cardinality) {}

    static LoggedFile of(AddFile added) {
        Map<String, String> partition = new TreeMap<>();
        VectorUtils.<String, String>toJavaMap(added.getPartitionValues())
                .forEach((name, value) -> partition.put(name, Objects.requireNonNullElse(value, "")));
        return new LoggedFile(
                added.getPath(),
                partition,
                added.getSize(),
                added.getModificationTime(),
                added.getStatsJson(),
                added.getDeletionVector()
                        .map(vector -> new Deletions(
                                vector.getStorageType(),
                                vector.getPathOrInlineDv(),
                                vector.getOffset(),
                                vector.getSizeInBytes(),
                                vector.getCardinality())));
    }

    /** Identifies the rows, so it changes when a deletion vector is added. */
    String id() {
        return path
                + deletions
                        .map(vector -> " " + vector.pathOrInlineDv + "@" + vector.offset.orElse(0))
                        .orElse("");
    }

    /** The number of rows that are not deleted. It is negative if the log does not tell. */
    long rows() {
        long stored = DeltaStatistics.parse(statistics).rows();
        return stored < 0 ? -1 : stored - deletions.map(Deletions::cardinality).orElse(0L);
    }

    LoggedFile withPartitionValue(String key, String text) {
        Map<String, String> values = new TreeMap<>(partitionValues);
        values.put(key, text);
        return new LoggedFile(path, values, bytes, modified, statistics, deletions);
    }

    LoggedFile withoutStatistics() {
        return new LoggedFile(path, partitionValues, bytes, modified, Optional.empty(), deletions);
    }

    ObjectNode addition(boolean changesData) {
        ObjectNode action = DeltaLog.JSON.createObjectNode();
        ObjectNode add = describe(action.putObject("add"), path, changesData).put("modificationTime", modified);
        statistics.ifPresent(json -> add.put("stats", json));
        return action;
    }

    ObjectNode removal(DeltaLog log, long time, boolean changesData) {
        ObjectNode action = DeltaLog.JSON.createObjectNode();
        ObjectNode remove = describe(action.putObject("remove"), log.spelled(path), changesData)
                .put("deletionTimestamp", time)
                .put("extendedFileMetadata", true);
        deletions.ifPresent(vector -> {
            ObjectNode described = remove.putObject("deletionVector")
                    .put("storageType", vector.storageType)
                    .put("pathOrInlineDv", vector.pathOrInlineDv)
                    .put("sizeInBytes", vector.sizeInBytes)
                    .put("cardinality", vector.cardinality);
            vector.offset.ifPresent(offset -> described.put("offset", offset));
        });
        return action;
    }

    private ObjectNode describe(ObjectNode action, String spelled, boolean changesData) {
        ObjectNode values = action.put("path", spelled).putObject("partitionValues");
        new TreeMap<>(partitionValues).forEach((name, value) -> values.put(name, value.isEmpty() ? null : value));
        return action.put("size", bytes).put("dataChange", changesData);
    }
}
