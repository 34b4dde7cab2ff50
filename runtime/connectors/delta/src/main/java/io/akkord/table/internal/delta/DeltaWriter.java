package io.akkord.table.internal.delta;

import io.akkord.api.Task;
import io.akkord.table.format.DeltaCommit;
import io.akkord.table.internal.delta.Change.Operation;
import io.akkord.table.internal.delta.Change.Removal;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.job.Job;
import io.akkord.table.internal.lake.LakeSource;
import io.akkord.table.internal.lakewrite.DeltaWrites;
import io.akkord.table.internal.lakewrite.FixedClock;
import io.akkord.table.internal.lakewrite.Subqueries;
import io.akkord.table.internal.query.ColumnUse;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.internal.write.WriteOptions;
import io.akkord.table.internal.write.WriteOptions.Condition;
import io.akkord.table.internal.write.WriteOptions.Mode;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Runs the graphs that change a Delta table: it writes the new rows, then copies the files that lose rows, and then commits. */
public final class DeltaWriter implements DeltaWrites {
    /** What the queries of a write call its table. A user's condition must not reach it by the name of a view. */
    static final String TARGET = "target#";

    /** Stands for the result of a compaction that finds nothing to do. */
    private static final DeltaCommit NO_COMMIT = new DeltaCommit(-1, 0, 0, 0, 0);

    @Override
    public DeltaCommit write(Runner job, String url, Relation rows, WriteOptions options) {
        if (options.escapesFormulas()) {
            throw new TableException("formulas are escaped only in CSV and TSV; leave out that option for Delta Lake");
        }
        return change(job, url, true, (runner, write) -> {
            Condition condition = options.mode() == Mode.REPLACE_WHERE
                    ? new FixedClock(write.time()).applyTo(Subqueries.run(options.condition()))
                    : options.condition();
            DeltaWrite.Base base = base(
                    runner,
                    write,
                    Stream.concat(
                                    tablesIn(rows, Collections.newSetFromMap(new IdentityHashMap<>())),
                                    Subqueries.tablesOf(options.condition()))
                            .distinct()
                            .sorted()
                            .toList());
            base.table()
                    .ifPresent(table -> requireWritable(new WriterFeatures(write.location(), table), options.mode()));
            SchemaChange schema = new SchemaChange(write, base.table(), options);
            Relation bound = new Relation.Select(
                    "FROM input",
                    Map.of("input", rows.forPartitionedWrite(schema.partitionColumns())),
                    condition.bindings(),
                    ColumnUse.ANY);
            Query query = runner.planReading(bound, true);
            TableDefinition table = schema.definitionFor(query.columns());
            RowRemoval removal = new RowRemoval(runner, write, table);
            DataFileSink sink = new DataFileSink(write, table, checks(options, condition, query.columns(), table));
            sink.requireFitting(query.columns());
            if (base.table().isPresent()) {
                requireRealTexts(query.columns(), table, removal, write);
            }
            List<LoggedFile> added = runner.step("rows").compute(query.run(sink));
            Removal removed = switch (options.mode()) {
                case CREATE, APPEND -> Removal.NONE;
                case OVERWRITE, OVERWRITE_SCHEMA -> Removal.ALL;
                case REPLACE_WHERE -> base.table().isEmpty() ? Removal.NONE : removal.where(condition);
                case MERGE -> removal.matching(options.keys(), added);
            };
            Operation operation = options.mode() == Mode.MERGE ? Operation.MERGE : Operation.WRITE;
            return commit(runner, new Change(write, base, table, operation, parameters(options), added, removed));
        });
    }

    private static Stream<String> tablesIn(Relation relation, Set<Relation> seen) {
        if (!seen.add(relation)) {
            return Stream.empty();
        } else if (relation instanceof Relation.Select select) {
            return select.tables().values().stream().flatMap(input -> tablesIn(input, seen));
        } else if (relation instanceof Relation.EachPartition each) {
            return tablesIn(each.input(), seen);
        }
        return relation instanceof Relation.Scan scan && scan.source() instanceof LakeSource lake
                ? Stream.of(lake.location())
                : Stream.empty();
    }

    static void requireWritable(WriterFeatures features, Mode mode) {
        if (mode == Mode.CREATE) {
            throw new TableException("The Delta table " + features.location() + EXISTS);
        }
        features.requireKnown();
        features.requireDataFiles();
        features.requireNewRows();
        if (mode != Mode.APPEND) {
            features.requireRemoval(mode == Mode.MERGE || mode == Mode.REPLACE_WHERE);
        }
    }

    private static List<DataFileSink.Check> checks(
            WriteOptions options, Condition condition, List<Column> columns, TableDefinition table) {
        List<DataFileSink.Check> checks = new ArrayList<>();
        if (options.mode() == Mode.REPLACE_WHERE) {
            checks.add(new DataFileSink.Check(
                    condition.sql(),
                    "A new row does not meet the condition of the rows that are replaced; filter the new rows by it"));
        }
        for (String key : options.keys()) {
            Names.require(key, Names.of(columns), "the table of new rows");
            checks.add(new DataFileSink.Check(
                    Sql.name(key) + " IS NOT NULL",
                    "A new row has no value for the key " + key
                            + ", so it can match no row; filter such rows out, or append them"));
        }
        if (options.mode() == Mode.MERGE) {
            requireAllFields(RowCast.structOf(table.columns()), RowCast.structOf(columns), "");
        }
        return checks;
    }

    /** Values of another kind are left to the cast, which accepts only NULL for them. */
    private static void requireAllFields(SqlType own, SqlType given, String prefix) {
        for (int i = 0; own.kind() == given.kind() && i < own.children().size(); i++) {
            if (own.kind() != SqlType.Kind.STRUCT) {
                requireAllFields(own.child(i), given.child(i), prefix);
                continue;
            }
            String path = prefix + own.names().get(i);
            int position = Names.indexOf(own.names().get(i), given.names());
            if (position < 0) {
                throw new TableException("A merge replaces whole rows, but the new rows lack the column " + path
                        + "; add it, if necessary as NULL");
            }
            requireAllFields(own.child(i), given.child(position), path + ".");
        }
    }

    /** An empty column of a CSV file is text only for want of values. Numbers would silently be compared as texts in it. */
    private static void requireRealTexts(
            List<Column> columns, TableDefinition table, RowRemoval rows, DeltaWrite write) {
        List<Column> own = table.columns();
        for (int i = 0; i < columns.size(); i++) {
            Column target = own.get(Names.indexOf(columns.get(i).name(), Names.of(own)));
            if (RowCast.isInteger(columns.get(i).type())
                    && target.type().equals("VARCHAR")
                    && !rows.hasValues(target.name(), i)) {
                throw new TableException(
                        "The column " + target.name() + " of the Delta table " + write.location()
                                + " is VARCHAR but has no values"
                                + " yet, and the new rows have numbers. If it is meant for text, cast them to VARCHAR; otherwise change its type with overwriteSchema()");
            }
        }
    }

    private static Map<String, String> parameters(WriteOptions options) {
        return new TreeMap<>(
                switch (options.mode()) {
                    case CREATE -> Map.of("mode", "ErrorIfExists");
                    case APPEND -> Map.of("mode", "Append");
                    case OVERWRITE, OVERWRITE_SCHEMA -> Map.of("mode", "Overwrite");
                    case REPLACE_WHERE ->
                        Map.of(
                                "mode",
                                "Overwrite",
                                "predicate",
                                options.condition().sql());
                    case MERGE -> Map.of("keys", String.join(", ", options.keys()));
                });
    }

    @Override
    public DeltaCommit delete(Runner job, String url, Condition condition) {
        return change(job, url, false, (runner, write) -> {
            DeltaWrite.Base base =
                    base(runner, write, Subqueries.tablesOf(condition).toList());
            TableDefinition table = rewritable(write, base);
            new WriterFeatures(write.location(), table).requireRemoval(true);
            Removal removal = new RowRemoval(runner, write, table)
                    .where(new FixedClock(write.time()).applyTo(Subqueries.run(condition)));
            return commit(
                    runner,
                    new Change(
                            write,
                            base,
                            table,
                            Operation.DELETE,
                            Map.of("predicate", condition.sql()),
                            List.of(),
                            removal));
        });
    }

    @Override
    public Optional<DeltaCommit> compact(Runner job, String url, long fileBytes) {
        DeltaCommit result = change(job, url, false, (runner, write) -> {
            DeltaWrite.Base base = base(runner, write, List.of());
            DataFileSink sink = new DataFileSink(write, rewritable(write, base), List.of());
            List<List<LoggedFile>> groups =
                    runner.step("find").compute(Task.call(Compaction::groups, write, fileBytes));
            if (groups.isEmpty()) {
                return NO_COMMIT;
            }
            List<LoggedFile> copies = runner.step("copy")
                    .compute(sink.of(IntStream.range(0, groups.size())
                            .mapToObj(i -> Task.call(Compaction::join, sink, groups.get(i), i))
                            .toList()));
            List<String> joined =
                    DataFileSink.joined(groups).stream().map(LoggedFile::id).toList();
            return commit(
                    runner,
                    new Change(
                            write,
                            base,
                            sink.table(),
                            Operation.OPTIMIZE,
                            Map.of(),
                            List.of(),
                            new Removal(false, joined, copies, 0, Optional.empty())));
        });
        return Optional.of(result).filter(commit -> !commit.equals(NO_COMMIT));
    }

    private static TableDefinition rewritable(DeltaWrite write, DeltaWrite.Base base) {
        WriterFeatures features =
                new WriterFeatures(write.location(), base.table().orElseThrow());
        features.requireKnown();
        features.requireDataFiles();
        return features.table();
    }

    @Override
    public long vacuum(Runner runner, String url, Optional<Duration> retention, boolean isForced) {
        Task<DeltaWrite> write = destination(url, false).begin(List.of());
        return runner.compute(
                Task.combine(Vacuum::run, write, retention, isForced).effect().withRetry(DeltaDestination.PATIENTLY));
    }

    @Override
    public OptionalLong lastVersion(String location, String application) throws IOException, SQLException {
        return DeltaAppender.lastVersion(location, application);
    }

    @Override
    public Appender appender(String location, String application, List<Column> columns, WriteOptions options)
            throws IOException, SQLException {
        return DeltaAppender.open(location, application, columns, options);
    }

    /** A forced vacuum can delete the files that a write is reading, which is a conflict and no fault of the write. */
    private static DeltaCommit change(
            Runner job, String url, boolean mayCreate, BiFunction<Runner, DeltaWrite, DeltaCommit> body) {
        return Job.write(job, destination(url, mayCreate), (runner, write) -> {
            try {
                return body.apply(runner, write);
            } catch (TableException failure) {
                if (lacksFile(failure)
                        && runner.unnamed()
                                .compute(
                                        runner.labels().step("check"),
                                        Task.call(DeltaDestination::wasVacuumed, write)
                                                .impure())) {
                    throw new TableException(
                            Committer.conflictIn(write.location())
                                    + "a vacuum has deleted files that this write needs. Nothing was committed, so run the write again",
                            failure);
                }
                throw failure;
            }
        });
    }

    private static boolean lacksFile(TableException failure) {
        return String.valueOf(failure.getMessage()).contains("removed by a vacuum")
                || Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                        .anyMatch(FileSystemException.class::isInstance);
    }

    private static DeltaDestination destination(String url, boolean mayCreate) {

        return new DeltaDestination(
                LakeSource.of(LakeSource.DELTA, List.of(url), List.of()).location(), mayCreate);
    }

    private static DeltaWrite.Base base(Runner runner, DeltaWrite write, List<String> sources) {
        return runner.step("table")
                .compute(runner.labels().step("prepare"), Task.call(DeltaWrite::base, write, sources));
    }

    private static DeltaCommit commit(Runner runner, Change change) {
        return runner.compute(Task.call(Committer::commit, change).effect().withRetry(DeltaDestination.PATIENTLY));
    }
}
