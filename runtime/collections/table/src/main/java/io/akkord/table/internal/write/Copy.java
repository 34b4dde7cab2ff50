package io.akkord.table.internal.write;

import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.csv.CsvOutput;
import io.akkord.table.internal.value.Names;
import io.akkord.table.internal.value.SqlType;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** The engine's statement that writes rows to a local file, or to a folder for each value of the keys. */
record Copy(OutputFormat format, boolean hasHeader, List<String> keys, List<String> quoted) {

    /** Parts are for programs, of which some trim texts without quotes. */
    static Copy ofParts(OutputFormat format, List<String> keys, List<Column> columns) {
        return new Copy(
                format,
                true,
                keys,
                Names.of(columns.stream()
                        .filter(column -> CsvOutput.isText(column) && !keys.contains(column.name()))
                        .toList()));
    }

    static Copy ofOneFile(OutputFormat format, boolean hasHeader) {
        return new Copy(format, hasHeader, List.of(), List.of());
    }

    /** How many rows it wrote. */
    long run(Workspace workspace, String select, List<Column> columns, Path target) throws SQLException {
        String values = Sql.list(
                columns.size(),
                i -> SqlType.parse(columns.get(i).type()).castScalars("#" + (i + 1), this::writtenAs) + " AS "
                        + Sql.name(columns.get(i).name()));
        String folders = keys.isEmpty() ? "" : ", PARTITION_BY (" + Sql.list(keys, Sql::name) + ")";
        return workspace.execute("COPY (SELECT " + values + " FROM (" + select + ")) TO " + Sql.text(target) + " ("
                + options() + folders + ")");
    }

    private String options() {
        String csv = "FORMAT csv, HEADER " + hasHeader
                + (quoted.isEmpty() ? "" : ", FORCE_QUOTE (" + Sql.list(quoted, Sql::name) + ")");
        return switch (format) {
            case PARQUET -> "FORMAT parquet, COMPRESSION snappy";
            case CSV -> csv;
            case TSV -> csv + ", DELIMITER '\t'";
            case JSON -> "FORMAT json";
        };
    }

    /** Parquet would make doubles of large integers, and drop microseconds of intervals and offsets of times. */
    private SqlType writtenAs(SqlType type) {
        if (format != OutputFormat.PARQUET) {
            return type;
        }
        return switch (type.text()) {
            case "HUGEINT", "UHUGEINT" -> SqlType.scalar("DECIMAL(38,0)");
            case "INTERVAL", "TIME WITH TIME ZONE", "BIGNUM", "BIT" -> SqlType.VARCHAR;
            default -> type;
        };
    }
}
