package io.akkord.table.internal.source.parquet;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A column of one Parquet file, or a part of one.
 *
 * @param type as the engine reads it
 * @param durationScale the decimal places of a second, if the integers are durations
 */
record StoredField(
        String name, SqlType type, SchemaNode node, List<StoredField> children, Optional<Integer> durationScale) {
    /** Asks the engine for the columns of a file. */
    static List<StoredField> describe(Workspace workspace, StoredFile file, Footer footer, Decoding decoding)
            throws IOException {
        List<String> described = workspace.cached(
                decoding + footer.withoutRows(), () -> namesAndTypes(workspace, file, footer, decoding));
        int count = described.size() / 2;
        List<String> names = ColumnNames.unique(described.subList(0, count));
        Map<Integer, Integer> durations = footer.durationScales();
        return IntStream.range(0, count)
                .mapToObj(i -> of(
                        names.get(i),
                        SqlType.parse(described.get(count + i)),
                        footer.root().children().get(i),
                        durations))
                .toList();
    }

    /** Returns the names of all columns, followed by their types. */
    private static List<String> namesAndTypes(Workspace workspace, StoredFile file, Footer footer, Decoding decoding)
            throws IOException {
        LocalParquet local = new LocalParquet(workspace);
        Path empty = local.copy(new LocalParquet.Excerpt(file, footer, List.of(), new BitSet(), new BitSet()));
        local.fetch();
        try {
            List<Column> columns = workspace.describe("FROM " + decoding.scan(List.of(empty)));
            return Stream.concat(
                            columns.stream().map(Column::name), columns.stream().map(Column::type))
                    .toList();
        } catch (SQLException e) {
            throw ParquetPartition.unreadable(file, e);
        }
    }

    private static StoredField of(String name, SqlType type, SchemaNode node, Map<Integer, Integer> durations) {
        List<SchemaNode> nodes = type.kind() == SqlType.Kind.LIST ? List.of(node.listElement()) : node.children();
        while (nodes.size() == 1 && type.children().size() > 1) {
            nodes = nodes.get(0).children();
        }
        List<StoredField> children = new ArrayList<>();
        for (int i = 0; nodes.size() == type.children().size() && i < nodes.size(); i++) {
            children.add(
                    of(type.names().isEmpty() ? name : type.names().get(i), type.child(i), nodes.get(i), durations));
        }
        return new StoredField(
                name,
                type,
                node,
                children,
                Optional.ofNullable(type.text().equals("BIGINT") ? durations.get(node.leaf()) : null));
    }

    /** Returns the type that holds what the writer meant. */
    SqlType meantType() {
        if (!children.isEmpty()) {
            return new SqlType(
                    type.kind(),
                    type.text(),
                    type.names(),
                    children.stream().map(StoredField::meantType).toList());
        } else if (node.isWideDecimal()) {
            return SqlType.scalar(WideDecimals.type(node.precision(), node.scale()));
        }
        return durationScale.isPresent() ? SqlType.scalar("INTERVAL") : type;
    }

    /** Returns the {@link #meantType}, with {@link DriftedTypes#NO_TYPE} for the parts that have no value. */
    SqlType typeOfValues(BitSet leavesWithoutValues) {
        if (children.isEmpty()) {
            return leavesWithoutValues.nextClearBit(node.leaf()) >= node.endLeaf()
                            && node.children().isEmpty()
                    ? DriftedTypes.NO_TYPE
                    : meantType();
        }
        return new SqlType(
                type.kind(),
                type.text(),
                type.names(),
                children.stream()
                        .map(child -> child.typeOfValues(leavesWithoutValues))
                        .toList());
    }

    /** Returns the position of the stored field that has a table's field, or -1. */
    static int find(List<StoredField> stored, TableField wanted) {
        boolean byId = wanted.id() != TableField.NO_ID && haveIds(stored);
        for (int i = 0; i < stored.size(); i++) {
            StoredField candidate = stored.get(i);
            if (byId
                    ? candidate.node.id() == wanted.id()
                    : wanted.storedNames().stream().anyMatch(candidate.name::equalsIgnoreCase)) {
                return i;
            }
        }
        return -1;
    }

    static boolean haveIds(List<StoredField> stored) {
        return stored.stream().anyMatch(field -> field.node.id() != TableField.NO_ID);
    }
}
