package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

/** Records of a program, a line of JSON each. */
public record GivenRows(String lines) implements Partition {

    /** At least one partition. */
    public static List<GivenRows> of(Collection<?> records, List<Column> columns, long partitionBytes) {
        SqlType row = SqlType.nested(SqlType.Kind.STRUCT, Names.of(columns), FromEngine.types(columns));
        List<GivenRows> partitions = new ArrayList<>();
        StringBuilder lines = new StringBuilder();
        for (Object record : records) {
            if (record == null) {
                throw new TableException("a record is null and cannot become a row; filter it out");
            }
            if (lines.length() >= partitionBytes) {
                partitions.add(new GivenRows(lines.toString()));
                lines.setLength(0);
            }
            ToEngine.json(record, row, lines);
            lines.append('\n');
        }
        partitions.add(new GivenRows(lines.toString()));
        return partitions;
    }

    /** The operation that makes a partition of a bag one of a table. */
    public static Partition stored(List<Column> columns, List<?> records) throws SQLException, IOException {
        try (Workspace workspace = Workspace.open()) {
            return Rows.of(
                    workspace,
                    of(records, columns, Long.MAX_VALUE).getFirst().open(workspace, columns, Set.of()),
                    columns);
        }
    }

    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        if (lines.isEmpty()) {
            return Sql.empty(columns);
        }
        Path file = Files.writeString(workspace.newFile(".json"), lines);
        long longest = 3L * lines.lines().mapToInt(String::length).max().orElse(0);
        return "SELECT " + Sql.list(columns, column -> Sql.cast(Sql.name(column.name()), column.type()))
                + " FROM read_json(" + Sql.text(file)
                + ", format = 'newline_delimited', records = true, hive_partitioning = false, columns = {"
                + Sql.list(
                        columns,
                        column -> Sql.text(column.name()) + ": "
                                + Sql.text(ToEngine.readAs(SqlType.parse(column.type()))))
                + "}, maximum_object_size = " + Math.max(longest, 1 << 20) + ")";
    }
}
