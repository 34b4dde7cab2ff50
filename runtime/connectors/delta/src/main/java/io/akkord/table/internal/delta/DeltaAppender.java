package io.akkord.table.internal.delta;

import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.lakewrite.DeltaWrites;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Appends one batch of a stream. The version that it has read shows whether the batch was committed before. If another attempt
 * commits it later, the {@link Committer} finds that commit, because all attempts derive the same ID from the batch.
 */
record DeltaAppender(
        String application, List<Column> columns, DeltaWrite.Base base, DataFileSink sink, OptionalLong lastVersion)
        implements DeltaWrites.Appender {

    private interface Step<T> {
        T run(Workspace workspace) throws IOException, SQLException;
    }

    static OptionalLong lastVersion(String location, String application) throws IOException, SQLException {
        DeltaLog log = new DeltaLog(Storage.guarded(), location);
        return log.latest() < 0
                ? OptionalLong.empty()
                : run(location, workspace -> new TableAtVersion(log, log.latest(), workspace).versionOf(application));
    }

    static DeltaAppender open(String location, String application, List<Column> columns, WriteOptions options)
            throws IOException, SQLException {
        return run(location, workspace -> {
            DeltaWrite write = DeltaWrite.begin(location, Optional.empty(), true);
            Optional<TableAtVersion> state = write.version() < 0
                    ? Optional.empty()
                    : Optional.of(new TableAtVersion(write.openLog(), write.version(), workspace));
            Optional<TableDefinition> former = state.map(TableAtVersion::definition);
            former.ifPresent(table -> DeltaWriter.requireWritable(new WriterFeatures(location, table), options.mode()));
            DataFileSink sink =
                    new DataFileSink(write, new SchemaChange(write, former, options).definitionFor(columns), List.of());
            sink.requireFitting(columns);
            return new DeltaAppender(
                    application,
                    columns,
                    new DeltaWrite.Base(former, false),
                    sink,
                    state.map(table -> table.versionOf(application)).orElse(OptionalLong.empty()));
        });
    }

    @Override
    public boolean hasTable() {
        return base.table().isPresent();
    }

    @Override
    public void check(GivenRows rows) throws IOException, SQLException {
        run(sink.write().location(), workspace -> {
            sink.check(workspace, rows.open(workspace, columns, Set.of()), columns);
            return true;
        });
    }

    @Override
    public void commit(long version, GivenRows rows) throws IOException, SQLException {
        if (lastVersion.orElse(-1) >= version) {
            return;
        }
        DeltaWrite begun = sink.write();
        DeltaWrite write = new DeltaWrite(
                begun.location(), application + "-" + version, begun.since(), begun.version(), begun.time());
        run(
                write.location(),
                workspace -> Committer.commit(new Change(
                        write,
                        base,
                        sink.table(),
                        Change.Operation.WRITE,
                        Map.of("mode", "Append"),
                        sink.take(workspace, rows.open(workspace, columns, Set.of()), columns, 0),
                        Change.Removal.NONE,
                        Optional.of(new Change.Transaction(application, version)))));
    }

    /** A conflict or an expired log passes, because the next attempt reads the table anew. So does a lack of memory or of scratch space. */
    private static <T> T run(String location, Step<T> step) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            return step.run(workspace);
        } catch (TableException e) {
            if (Stream.of(Committer.conflictIn(location), Committer.expiryIn(location))
                    .anyMatch(String.valueOf(e.getMessage())::startsWith)) {
                throw new IOException(e.getMessage(), e);
            }
            Committer.rethrowOutage(e);
            throw e;
        } catch (SQLException e) {
            String message = String.valueOf(e.getMessage());
            if (message.matches("(?s)(Invalid Input|Conversion) Error: .*")) {
                throw new SQLDataException(message.substring(message.indexOf(':') + 2), e);
            }
            if (message.matches("(?s)IO Error: .*|.*Out of Memory Error.*")) {
                throw new IOException(message, e);
            }
            throw e;
        }
    }
}
