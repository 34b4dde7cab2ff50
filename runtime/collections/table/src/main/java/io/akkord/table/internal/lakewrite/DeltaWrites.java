package io.akkord.table.internal.lakewrite;

import io.akkord.table.format.DeltaCommit;
import io.akkord.table.query.Relation;
import io.akkord.table.query.Runner;
import io.akkord.table.schema.TableException;
import io.akkord.table.write.WriteOptions;
import java.time.Duration;
import java.util.Optional;
import java.util.ServiceLoader;

/** Changes Delta Lake tables. Each method runs graphs and waits for them. */
public interface DeltaWrites {
    /** How the message ends if a write without a mode finds its table. */
    String EXISTS = " exists; choose whether to append to it, overwrite it or merge into it";

    DeltaCommit write(Runner runner, String url, Relation rows, WriteOptions options);

    DeltaCommit delete(Runner runner, String url, WriteOptions.Condition condition);

    /** Returns nothing if no files had to be joined. */
    Optional<DeltaCommit> compact(Runner runner, String url, long fileBytes);

    /**
     * Returns the number of data files that it has deleted.
     *
     * @param retention empty for that of the table
     * @param isForced whether it may be shorter than that of the table
     */
    long vacuum(Runner runner, String url, Optional<Duration> retention, boolean isForced);

    static DeltaWrites load() {
        return ServiceLoader.load(DeltaWrites.class, DeltaWrites.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new TableException("To write a Delta Lake table, add io.akkord:akkord-table-delta to"
                        + " the class path of this program and of the workers"));
    }
}
