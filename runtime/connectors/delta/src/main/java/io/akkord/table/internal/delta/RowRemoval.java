package io.akkord.table.internal.delta;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.query.Notices;
import io.akkord.table.internal.query.Outputs;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Relation;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.scan.Value;
import io.akkord.table.internal.value.Batch;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.TimeZoneBinding;
import io.akkord.table.internal.write.WriteOptions.Condition;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Removes rows by copying on write. One query finds the files that hold such rows, and another writes the other rows of only these
 * files to new ones. It runs in the program that writes.
 */
final class RowRemoval {
    /** With more keys, the join may be partitioned, and would scatter each partition of the table over all tasks. */
    private static final long MOST_BROADCAST_KEYS = 1_000_000;

    private static final String FILE = Sql.name(FileScan.FILE);
    private static final String TARGET = Sql.name(DeltaWriter.TARGET);

    private final Runner runner;
    private final FileScan scan;

    RowRemoval(Runner runner, DeltaWrite write, TableDefinition table) {
        this.runner = runner;
        this.scan = FileScan.ofTable(write, table);
    }

    Change.Removal where(Condition condition) {
        List<List<@Nullable Object>> found = fetch(
                "find",
                select(
                        "SELECT " + FILE + ", count(*) FROM " + TARGET + " WHERE (" + condition.sql()
                                + "\n) GROUP BY ALL",
                        scan,
                        condition.bindings()));
        return copy(
                found,
                condition,
                select(
                        "SELECT * EXCLUDE (" + FILE + ") FROM " + TARGET + " WHERE (" + condition.sql()
                                + "\n) IS NOT TRUE",
                        scan.only(idsIn(found)),
                        condition.bindings()));
    }

    /** Removes the rows whose keys occur in new files. The keys are read from there, so that the new rows are computed only once. */
    Change.Removal matching(List<String> names, List<LoggedFile> added) {
        if (added.isEmpty()) {
            return Change.Removal.NONE;
        }
        List<Column> columns = scan.table().columns();
        List<Column> keys = names.stream()
                .map(name -> columns.get(Names.indexOf(name, Names.of(columns))))
                .toList();
        String keyList = Sql.list(keys, key -> Sql.name(key.name()));
        Relation source = select("SELECT * EXCLUDE (" + FILE + ") FROM " + TARGET, scan.of(added), List.of());
        Condition range = rangeOfDistinct(keys, keyList, source);
        if (scan.write().version() < 0) {
            return Change.Removal.NONE;
        }
        String matches = "(FROM " + TARGET + " WHERE " + range.sql() + ") SEMI JOIN source USING (" + keyList + ")";
        String ofKey = " OVER (PARTITION BY " + keyList + ")";
        List<List<@Nullable Object>> found = fetch(
                "find",
                join(
                        "SELECT " + FILE + ", count(*), max(n) > 1 FROM (SELECT " + FILE + ", count(*)" + ofKey
                                + " AS n FROM " + matches + ") GROUP BY ALL",
                        scan,
                        source));
        String kept = "SELECT * EXCLUDE (" + FILE + ") FROM " + TARGET + " ANTI JOIN source USING (" + keyList + ")";
        if (found.stream().anyMatch(file -> Boolean.TRUE.equals(file.get(2)))) {
            // As in SQL, each of several rows with one key is updated. The new files hold only one of them.
            kept += " UNION ALL SELECT source.* FROM source JOIN (SELECT " + keyList + " FROM " + matches
                    + " QUALIFY row_number()" + ofKey + " > 1) USING (" + keyList + ")";
        }
        Relation others = join(kept, scan.only(idsIn(found)), source);
        boolean isLarge = added.stream().mapToLong(LoggedFile::rows).sum() > MOST_BROADCAST_KEYS;
        return copy(
                found, range, isLarge ? others.forPartitionedWrite(scan.table().partitionColumns()) : others);
    }

    /** Fails if a key occurs twice. Returns a condition that all keys meet, by which files are skipped. */
    private Condition rangeOfDistinct(List<Column> keys, String keyList, Relation source) {
        List<Column> ordered = keys.stream()
                .filter(key -> key.type().equals("VARCHAR")
                        || Value.isTime(key.type())
                        || Value.scale(key.type()).isPresent())
                .toList();
        String bounds = ordered.stream()
                .map(key -> ", min(%1$s)::VARCHAR, max(%1$s)::VARCHAR".formatted(Sql.name(key.name())))
                .collect(Collectors.joining());
        String shown = keys.stream()
                .map(key -> Sql.name(key.name()) + "::VARCHAR")
                .collect(Collectors.joining(" || ', ' || "));
        List<@Nullable Object> row = fetch(
                        "keys",
                        new Relation.Select(
                                "SELECT min(CASE WHEN \"#rows\" > 1 THEN " + shown + " END)" + bounds + " FROM (SELECT "
                                        + keyList + ", count(*) AS \"#rows\" FROM source GROUP BY ALL)",
                                Map.of("source", source),
                                List.of()))
                .getFirst();
        if (row.getFirst() != null) {
            throw new TableException(
                    "Several rows for the Delta table " + scan.location() + " have the key " + Names.of(keys) + " = ["
                            + row.getFirst() + "], so it is unclear which one is to stay; drop the duplicates first");
        }
        List<String> terms = new ArrayList<>(List.of("true"));
        for (int i = 0; i < ordered.size(); i++) {
            Column key = ordered.get(i);
            String term = "%1$s >= %2$s AND %1$s <= %3$s"
                    .formatted(
                            Sql.name(key.name()), literal(row.get(1 + 2 * i), key), literal(row.get(2 + 2 * i), key));
            // The text of a statement cannot hold the character NUL.
            if (term.indexOf(0) < 0) {
                terms.add(term);
            }
        }
        return new Condition(String.join(" AND ", terms), List.of());
    }

    private static String literal(@Nullable Object text, Column key) {
        return Sql.cast(Sql.text(Objects.requireNonNull(text)), key.type());
    }

    /** Whether a column has a value in any row. */
    boolean hasValues(String column, int number) {
        return !fetch(
                        "values-" + number,
                        select(
                                "SELECT 1 FROM " + TARGET + " WHERE " + Sql.name(column) + " IS NOT NULL LIMIT 1",
                                scan,
                                List.of()))
                .isEmpty();
    }

    /** @param found the ID of each file with rows to remove, and the number of these */
    private Change.Removal copy(List<List<@Nullable Object>> found, Condition searched, Relation others) {
        List<LoggedFile> copies = List.of();
        if (!found.isEmpty()) {
            Runner step = quiet("copy");
            copies = step.compute(step.plan(others).run(new DataFileSink(scan.write(), scan.table(), List.of())));
        }
        List<Binding> bindings = Stream.concat(
                        TimeZoneBinding.of(runner.context().zone()).stream(), searched.bindings().stream())
                .toList();
        long rows = found.stream()
                .mapToLong(file -> (Long) Objects.requireNonNull(file.get(1)))
                .sum();
        return new Change.Removal(
                false, idsIn(found), copies, rows, Optional.of(new Condition(searched.sql(), bindings)));
    }

    private static List<String> idsIn(List<List<@Nullable Object>> found) {
        return found.stream().map(file -> String.valueOf(file.get(0))).sorted().toList();
    }

    private List<List<@Nullable Object>> fetch(String name, Relation relation) {
        Runner step = name.equals("find") ? runner.step(name) : quiet(name);
        Query query = step.plan(relation);
        return step.compute(query.run(new Outputs.Fetched(new Batch.Fetch(Long.MAX_VALUE, Integer.MAX_VALUE))))
                .rows();
    }

    private Runner quiet(String step) {
        return runner.step(step).telling(Notices.to(guess -> {}));
    }

    private static Relation select(String sql, FileScan files, List<Binding> bindings) {
        return new Relation.Select(sql, Map.of(DeltaWriter.TARGET, new Relation.Scan(files)), bindings);
    }

    private static Relation join(String sql, FileScan files, Relation source) {
        return new Relation.Select(
                sql, Map.of(DeltaWriter.TARGET, new Relation.Scan(files), "source", source), List.of());
    }
}
