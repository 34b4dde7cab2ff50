package io.akkord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Makes the same calls on DuckDB's own driver. */
@Timeout(120)
class LikeDuckDbTest extends WithConnection {
    private interface Call {
        Object on(Connection connection) throws SQLException;
    }

    private static void assertSame(Call call) throws SQLException {
        try (Connection duckDb = DriverManager.getConnection("jdbc:duckdb:;threads=1")) {
            assertThat(call.on(connection)).isEqualTo(call.on(duckDb));
        }
    }

    private static ResultSet first(Connection on, String sql, Object... values) throws SQLException {
        PreparedStatement statement = on.prepareStatement(sql);
        for (int i = 0; i < values.length; i++) {
            statement.setObject(i + 1, values[i]);
        }
        ResultSet rows = statement.executeQuery();
        rows.next();
        return rows;
    }

    @Test
    void timesWithNanosecondsMeetEveryKindOfColumn() throws SQLException {
        for (Object time : List.of(
                Timestamp.valueOf("2027-01-15 08:00:00.123456789"),
                OffsetDateTime.parse("2027-01-15T08:00:00.123456789Z"),
                LocalDate.of(2024, 1, 20).atTime(LocalTime.MAX))) {
            assertSame(on -> first(
                            on,
                            "select [d <= $1, d::timestamp <= $1, d::timestamptz <= $1]::text from (values (date"
                                    + " '9999-12-31'), (date '2024-01-01')) t(d) order by d desc",
                            time)
                    .getString(1));
        }
    }

    @Test
    void standardConversionsGiveTheSameValues() throws SQLException {
        assertSame(on -> {
            ResultSet row = first(
                    on,
                    "select '2024-01-01', '2024-01-01 10:00:00.5', 'ab'::blob, -1.5, '10:00:00',"
                            + " ['a,b', null, 'null', 'it''s', '', 'a\\b'], {'a': ['x y', ' z'], 'b': null}, ?1 + ?1",
                    2);
            return List.of(
                    row.getDate(1),
                    row.getTimestamp(2),
                    row.getBlob(3).length(),
                    row.getInt(4),
                    row.getTime(5),
                    row.getString(6),
                    row.getString(7),
                    row.getInt(8),
                    on.createStatement().enquoteIdentifier("a b", false),
                    on.createStatement().enquoteIdentifier("ab", false));
        });
    }

    @Test
    void labelsMayRepeat() throws SQLException {
        assertSame(on -> {
            on.createStatement().execute("create view ids as select 1 id, 2 id_2");
            ResultSet row = first(on, "select *, 3 \"ID\" from ids a join ids b on true");
            List<Object> labels = new ArrayList<>(List.of(row.getInt("id")));
            for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                labels.add(row.getMetaData().getColumnLabel(i));
            }
            return labels;
        });
    }
}
