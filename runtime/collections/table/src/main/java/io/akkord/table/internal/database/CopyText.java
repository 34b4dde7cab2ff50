package io.akkord.table.internal.database;

import io.akkord.database.PostgresDriver;
import io.akkord.table.internal.jdbc.TargetColumn;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sends rows to PostgreSQL in the text format of COPY. */
final class CopyText implements RowWriter {
    private static final int CHARACTERS_A_STATEMENT = 1 << 20;

    private final DatabaseSql sql;
    private final String copy;
    private final List<TargetColumn> columns;
    private final String endOfRow;
    private final StringBuilder pending = new StringBuilder();

    /** @param target names the table and its columns, the last of which is for the attempt */
    CopyText(DatabaseSql sql, String target, List<TargetColumn> columns, long attempt) {
        this.sql = sql;
        this.copy = "COPY " + target + " FROM STDIN";
        this.columns = columns;
        this.endOfRow = attempt + "\n";
    }

    /** The server would parse a text for money by its locale, and only the driver writes a map as an hstore. */
    static boolean isPossible(DatabaseSql sql, List<TargetColumn> columns) throws SQLException {
        return sql.isPostgres()
                && PostgresDriver.isOf(sql.connection())
                && columns.stream().noneMatch(column -> column.typeName().matches("money|.*hstore.*"));
    }

    @Override
    public void add(List<@Nullable Object> row) throws SQLException {
        for (int i = 0; i < row.size(); i++) {
            Object value = row.get(i);
            if (value == null) {
                pending.append("\\N");
            } else {
                escape(columns.get(i).literal(value));
            }
            pending.append('\t');
        }
        pending.append(endOfRow);
        if (pending.length() >= CHARACTERS_A_STATEMENT) {
            flush();
        }
    }

    private void escape(String text) {
        int copied = 0;
        for (int i = 0; i < text.length(); i++) {
            int special = text.charAt(i) > '\r' && text.charAt(i) != '\\' ? -1 : "\\\t\n\r".indexOf(text.charAt(i));
            if (special >= 0) {
                pending.append(text, copied, i).append('\\').append("\\tnr".charAt(special));
                copied = i + 1;
            }
        }
        pending.append(copied == 0 ? text : text.substring(copied));
    }

    @Override
    public void flush() throws SQLException {
        if (!pending.isEmpty()) {
            PostgresDriver.copy(sql.connection(), copy, pending.toString().getBytes(StandardCharsets.UTF_8));
            pending.setLength(0);
        }
    }
}
