package io.akkord.table.write;

import io.akkord.table.engine.Sql;
import io.akkord.table.engine.Workspace;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.OutputFormat;
import io.akkord.table.value.SqlType;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** The engine's statement that writes rows to a local file, or to a folder for each value of the keys. */
record Copy(OutputFormat format, boolean hasHeader, List<String> keys) {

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
        return switch (format) {
            case PARQUET -> "FORMAT parquet, COMPRESSION snappy";
            case CSV -> "FORMAT csv, HEADER " + hasHeader;
            case TSV -> "FORMAT csv, DELIMITER '\t', HEADER " + hasHeader;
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
