package io.akkord.table.internal.jdbc;

import io.akkord.database.Dialect;
import io.akkord.database.Statements;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Divides rows into statements of moderate size. MariaDB and MySQL drop a connection that sends more than
 * {@code max_allowed_packet} at once, which would look like an outage.
 */
public final class Packets {
    private static final long USUAL_BYTES = 1 << 20;

    /** Covers a number or a time, and the quotes and the comma of a text. */
    private static final int BYTES_A_VALUE = 80;

    private final long limit;
    private final long room;
    private final boolean isLimited;
    private long pending;

    /** @param sql is the statement for one row */
    public Packets(Connection connection, String sql) throws SQLException {
        this.isLimited = Dialect.of(connection) == Dialect.MYSQL;
        this.limit = isLimited
                ? Long.parseLong(Statements.texts(connection, "SELECT @@max_allowed_packet")
                        .getFirst())
                : Long.MAX_VALUE;
        this.room = limit - sql.getBytes(StandardCharsets.UTF_8).length;
    }

    /** Counts a row of parameters, and returns whether the rows before it must be sent first. */
    public boolean beginsWith(List<@Nullable Object> row) throws SQLException {
        long bytes = 0;
        for (Object value : row) {
            bytes += BYTES_A_VALUE + bytesOf(value);
        }
        if (bytes > room) {
            throw new SQLDataException("a row takes " + bytes + " bytes, but the server's max_allowed_packet is "
                    + limit + "; raise that setting, or shorten the values");
        }
        boolean isFull = pending > 0 && pending + bytes > Math.min(USUAL_BYTES, room);
        pending = (isFull ? 0 : pending) + bytes;
        return isFull;
    }

    private long bytesOf(@Nullable Object value) {
        return switch (value) {
            case String text -> isLimited ? escaped(text.getBytes(StandardCharsets.UTF_8)) : text.length();
            case byte[] bytes -> isLimited ? escaped(bytes) : bytes.length;
            case null, default -> 0;
        };
    }

    private static long escaped(byte[] bytes) {
        long length = bytes.length;
        for (byte each : bytes) {
            length += each == 0 || each == '\'' || each == '"' || each == '\\' ? 1 : 0;
        }
        return length;
    }
}
