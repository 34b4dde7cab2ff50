package io.akkord.table.internal.database;

import io.akkord.api.AkkordException;
import io.akkord.api.Operation0;
import io.akkord.api.Task;
import io.akkord.database.Identifiers;
import io.akkord.table.format.JdbcOptions;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sink;
import io.akkord.table.internal.job.Commit;
import io.akkord.table.internal.job.Destination;
import io.akkord.table.internal.job.Job;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.jdbc.Database;
import io.akkord.table.internal.stage.Output;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.internal.write.WriteOptions.Mode;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Builds and runs the graphs of a {@link DatabaseWrite}, on the client. */
public record DatabaseWriter(TargetTable destination) implements Destination<DatabaseWrite, Long> {
    private static final int MAX_ATTEMPTS = 5;

    /** Stages each partition in a task of its own, so that an outage of the database does not repeat the query. */
    public record Committed(DatabaseWrite write, List<Column> columns, String zone) implements Output<Partition, Long> {
        @Override
        public Sink<Partition> sink() {
            return new Rows.Keep();
        }

        @Override
        public Task<Long> of(List<Task<Partition>> partitions) {
            Task<Staging> staging = Transactions.patiently(
                    Task.call(Staging::open, write, columns, zone).impure());
            if (write.stagesInSession()) {
                return Transactions.patiently(Task.combine(Staging::addAndCommit, staging, Task.gather(partitions))
                        .effect());
            }
            List<Task<Staging.Part>> parts = partitions.stream()
                    .map(rows -> Transactions.patiently(
                            Task.combine(Staging::add, staging, rows).impure()))
                    .toList();
            return Transactions.patiently(
                    Task.combine(Staging::commit, staging, Task.gather(parts)).effect());
        }
    }

    /** Removes the staged rows of a write that is cancelled. */
    public record CleanUp(DatabaseWrite write) implements Operation0<Task<?>> {
        @Override
        public Task<?> apply() {
            return write.settling();
        }
    }

    public static DatabaseWriter of(String url, String table, JdbcOptions login, WriteOptions options) {
        refuse(options.mode() == Mode.REPLACE_WHERE, options.mode().method(), "use merge(keys) or overwrite()");
        refuse(options.addsColumns(), "mergeSchema()", "add the columns with ALTER TABLE");
        refuse(!options.partitionColumns().isEmpty(), "partitionBy(columns)", "create a partitioned table first");
        refuse(options.escapesFormulas(), "escapeFormulas()", "it is meant for CSV and TSV");
        Database database = GivenOptions.read(login.given(), given -> Database.of(url, given));
        return new DatabaseWriter(
                new TargetTable(database, Identifiers.requireTable(table), options.mode(), options.keys()));
    }

    private static void refuse(boolean isChosen, String option, String advice) {
        if (isChosen) {
            throw new TableException("a database table cannot be written with " + option + "; " + advice);
        }
    }

    /** Returns the number of rows. */
    public long write(Runner job, Function<Runner, Query> planning) {
        return Job.write(job, this, (attempt, write) -> commit(attempt, write, planning.apply(attempt)));
    }

    @Override
    public String label() {
        return destination.toString();
    }

    @Override
    public Class<DatabaseWrite> writeType() {
        return DatabaseWrite.class;
    }

    @Override
    public Task<DatabaseWrite> begin(List<DatabaseWrite> earlier) {
        return DatabaseWrite.beginning(destination);
    }

    /** Asking abandons a write that has not committed, so no two attempts can commit. */
    @Override
    public Task<Commit<Long>> commitOf(DatabaseWrite write) {
        return write.settling().map(DatabaseWriter::asCommit);
    }

    public static Commit<Long> asCommit(Optional<Long> rows) {
        return new Commit<>(rows, false);
    }

    /** Later changes of the rows do not count, because they are what a database is for. */
    @Override
    public Task<Boolean> isIntact(DatabaseWrite write, Long result) {
        return Transactions.patiently(Task.call(DatabaseWrite::hasTable, write).impure());
    }

    @Override
    public boolean owns(String location) {
        return false;
    }

    @Override
    public boolean startsAgainAfter(TableException failure, int failures) {
        return failures < MAX_ATTEMPTS && String.valueOf(failure.getMessage()).contains(Publication.LOST_ROWS);
    }

    private long commit(Runner runner, DatabaseWrite write, Query query) {
        destination.keys().forEach(key -> Names.require(key, Names.of(query.columns()), "the table"));
        Committed output =
                new Committed(write, query.columns(), runner.context().zone().getId());
        try {
            return runner.compute(query.run(output).onCancel(new CleanUp(write)));
        } catch (TableException failed) {
            try {
                runner.unnamed().compute(runner.labels().step("clean up"), write.settling());
            } catch (AkkordException also) {
                failed.addSuppressed(also);
            }
            throw failed;
        }
    }
}
