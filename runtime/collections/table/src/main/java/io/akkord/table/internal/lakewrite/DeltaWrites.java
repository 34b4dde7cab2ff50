package io.akkord.table.internal.lakewrite;

import io.akkord.table.format.DeltaCommit;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.ServiceLoader;

/** Changes Delta Lake tables. The methods with a runner run graphs and wait for them. */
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

    /** Returns the last version that an application has appended. It runs in the calling task. */
    OptionalLong lastVersion(String location, String application) throws IOException, SQLException;

    /** Reads a table's log for one append, which runs in the calling task. */
    Appender appender(String location, String application, List<Column> columns, WriteOptions options)
            throws IOException, SQLException;

    /**
     * Appends rows together with a transaction identifier, as Spark's streams do. Rows that the table cannot hold cause an
     * {@link SQLDataException}, and an {@link IOException} means that the append is to be repeated. For one thread.
     */
    interface Appender {
        OptionalLong lastVersion();

        boolean hasTable();

        /** Converts the rows without writing them. */
        void check(GivenRows rows) throws IOException, SQLException;

        /** Does nothing if the table has this version of the application, or a later one. */
        void commit(long version, GivenRows rows) throws IOException, SQLException;
    }

    static DeltaWrites load() {
        return ServiceLoader.load(DeltaWrites.class, DeltaWrites.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new TableException("To write a Delta Lake table, add io.akkord:akkord-table-delta to"
                        + " the class path of this program and of the workers"));
    }
}
