package io.akkord.table.internal.source;

import io.akkord.api.Task;
import io.akkord.table.internal.engine.Partition;
import java.util.List;

/**
 * A source of rows outside of Akkord, such as files. Implementations are records, because they are sent to workers.
 * Workers look at them; the client may not see them.
 */
public interface TableSource {
    /**
     * What is there now, cut into partitions.
     *
     * @param partitionBytes about so many bytes of a file without compression are one partition: small files are joined, large ones cut
     */
    Task<Listing> list(long partitionBytes);

    /**
     * @param partitions at least one, in the order of the rows
     * @param pathColumns so many of the last columns have their values from the paths of files
     */
    record Listing(TableFacts facts, List<Partition> partitions, int pathColumns) {}
}
