package io.akkord.table.internal.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.schema.TableException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Refuses legacy INT96 timestamps that have nanoseconds, which the engine would drop. No SQL type holds both their range and their
 * precision, and footers do not tell which is used, so the needed columns are read once more as nanoseconds.
 *
 * @param leaves those that the query reads
 * @param rows what follows the scan in a query, to name its columns {@code f0}, {@code f1} and so on, and to choose its rows
 */
record Int96Check(StoredFile file, List<StoredField> stored, BitSet leaves, Path path, String rows) {
    static boolean isNeeded(Footer footer, Decoding decoding) {
        return decoding.int96As().isEmpty() && footer.mayHaveInt96Nanoseconds();
    }

    void run(Workspace workspace, Decoding decoding) throws SQLException {
        List<String> cases = new ArrayList<>();
        for (int i = 0; i < stored.size(); i++) {
            StoredField field = stored.get(i);
            if (hasInt96(field) && leaves.get(field.node().leaf())) {
                cases.add("WHEN " + hasNanoseconds("f" + i, field, 0) + " THEN " + i);
            }
        }
        if (cases.isEmpty()) {
            return;
        }
        List<Integer> found = workspace.query(
                "FROM (SELECT CASE %s END AS found FROM %s%s) WHERE found IS NOT NULL LIMIT 1"
                        .formatted(
                                String.join(" ", cases),
                                decoding.withInt96As("timestamp_ns").scan(List.of(path)),
                                rows),
                row -> row.getInt(1));
        if (!found.isEmpty()) {
            throw new TableException(FileSet.shown(file) + ", column "
                    + ColumnNames.quoted(stored.get(found.get(0)).name())
                    + ": an INT96 timestamp has nanoseconds, which a TIMESTAMP cannot hold;"
                    + " keep them with int96_as = 'timestamp_ns', or drop them with int96_as = 'timestamp'");
        }
    }

    private static boolean hasInt96(StoredField field) {
        return field.node().flattened().anyMatch(SchemaNode::isInt96);
    }

    private static String hasNanoseconds(String value, StoredField field, int depth) {
        if (!hasInt96(field)) {
            return "false";
        }
        List<StoredField> children = field.children();
        if (children.isEmpty()) {
            return "nanosecond(" + value + ") % 1000 <> 0";
        }
        return switch (field.type().kind()) {
            case LIST -> inAny(value, children.get(0), depth);
            case MAP ->
                inAny("map_keys(" + value + ")", children.get(0), depth) + " OR "
                        + inAny("map_values(" + value + ")", children.get(1), depth);
            default ->
                IntStream.range(0, children.size())
                        .mapToObj(i -> hasNanoseconds(
                                "struct_extract_at(" + value + ", " + (i + 1) + ")", children.get(i), depth))
                        .collect(Collectors.joining(" OR "));
        };
    }

    private static String inAny(String list, StoredField element, int depth) {
        return "list_bool_or(list_transform(%s, lambda e%s: %s))"
                .formatted(list, depth, hasNanoseconds("e" + depth, element, depth + 1));
    }
}
