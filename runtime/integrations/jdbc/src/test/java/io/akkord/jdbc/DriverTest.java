package io.akkord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DataTruncation;
import java.sql.DatabaseMetaData;
import java.sql.Date;
import java.sql.DriverManager;
import java.sql.ParameterMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.util.Calendar;
import java.util.List;
import java.util.Map;
import java.util.ResourceBundle;
import java.util.TimeZone;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class DriverTest extends WithConnection {
    private static final String ENDLESS = "select sum(hash(range)) from range(1e15::bigint)";

    private static ResultSet firstRow(String sql) throws SQLException {
        ResultSet rows = connection.createStatement().executeQuery(sql);
        assertThat(rows.next()).isTrue();
        return rows;
    }

    @Test
    void everyTypeHasTheClassThatItsMetadataNames() throws Exception {
        ResultSet row = firstRow("select [1], {d: 1}, map {1: 2}, '1'::json, 'a'::enum('a'), uuid(), to_days(1), "
                + JdbcType.ALL.stream()
                        .filter(type -> type.code() != Types.OTHER)
                        .map(type -> (type.name().matches("DATE|TIME.*") ? "'2026-01-02 03:04:05'::" : "'1'::")
                                + type.name())
                        .collect(Collectors.joining(", ")));

        for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
            assertThat(row.getObject(i))
                    .isInstanceOf(Class.forName(row.getMetaData().getColumnClassName(i)));
            assertThat(row.getString(i)).isNotEmpty();
        }
    }

    @Test
    void gettersConvertAndNeverCutANumberWithoutAWarning() throws SQLException {
        ResultSet row = firstRow(
                "select 1.5 d, null::int n, '7' t, timestamptz '2026-01-01 01:00:00' z, {ts '2026-01-01 09:00:00'} l");

        assertThat(row.getDouble("D")).isEqualTo(1.5);
        assertThat((Throwable) row.getWarnings()).isNull();
        assertThat(row.getInt("d")).isOne();
        assertThat((Throwable) row.getWarnings()).isInstanceOf(DataTruncation.class);
        assertThatThrownBy(() -> row.getObject("d", Integer.class)).isInstanceOf(SQLDataException.class);
        assertThatThrownBy(() -> firstRow("select 1e10").getInt(1)).isInstanceOf(SQLDataException.class);
        assertThat(row.getLong("n")).isZero();
        assertThat(row.wasNull()).isTrue();
        assertThat(row.getObject("t", Integer.class)).isEqualTo(7);
        assertThat(row.getString("z")).isEqualTo("2026-01-01 01:00:00+02:00");
        assertThat(row.getTimestamp("z").toInstant()).isEqualTo("2025-12-31T23:00:00Z");
        assertThat(row.getTimestamp("l", Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")))
                        .toInstant())
                .isEqualTo("2026-01-01T00:00:00Z");
        assertThatThrownBy(() -> row.getString(6)).hasMessageContaining("no column 6");
        assertThatThrownBy(row::previous).isInstanceOf(SQLFeatureNotSupportedException.class);
    }

    @Test
    void parametersNeverBecomeSql() throws SQLException {
        PreparedStatement query = connection.prepareStatement(
                "select {fn ucase(city)} || '?' || ? as t /* ? */ from all_sales where day = ? and city in ? limit ?;");
        assertThat(query.getMetaData().getColumnLabel(1)).isEqualTo("t");
        query.setString(1, "'; --");
        assertThatThrownBy(query::executeQuery).hasMessageContaining("parameter 2");
        query.setDate(2, Date.valueOf("2026-01-02"));
        query.setArray(3, connection.createArrayOf("VARCHAR", new String[] {"Ulm"}));
        query.setObject(4, "5", Types.INTEGER);

        assertThat(column(query.executeQuery(), "t")).containsExactly("ULM?'; --");
        assertThat(query.getWarnings().getMessage()).contains("delim");
        query.setNull(2, Types.DATE);
        assertThat(query.executeQuery().next()).isFalse();
    }

    @Test
    void aResultComesInSlicesAndInOrderUpToTheMaximum() throws SQLException {
        Statement statement = connection.createStatement();
        statement.setMaxRows(60_000);
        ResultSet rows = statement.executeQuery("select range" + ", 0".repeat(9) + " from range(70000)");
        long next = 0;
        while (rows.next() && rows.getLong(1) == next) {
            next++;
        }

        assertThat(next).isEqualTo(60_000);
        assertThat(rows.isAfterLast()).isTrue();
        statement.close();
        assertThatThrownBy(rows::next).hasMessageContaining("closed");
    }

    @Test
    void aTimeoutFreesTheSlotsAndLeavesTheThreadUninterrupted() throws SQLException {
        Statement statement = connection.createStatement();
        statement.setQueryTimeout(1);

        assertThatThrownBy(() -> statement.execute(ENDLESS)).isInstanceOf(SQLTimeoutException.class);
        assertThat(Thread.interrupted()).isFalse();
        statement.setQueryTimeout(0);
        ResultSet rows = statement.executeQuery("from range(3)");
        assertThat(rows.next()).isTrue();
        statement.cancel();
        assertThatThrownBy(rows::next).hasMessageContaining("cancelled");
    }

    @Test
    void definitionsBelongToTheirConnectionAndAppearInItsMetadata() throws SQLException {
        try (Connection other = DriverManager.getConnection(url)) {
            assertThat(other.createStatement()
                            .executeUpdate("create table allxsales as pivot all_sales on city group by day"))
                    .isZero();
            DatabaseMetaData about = other.getMetaData();

            assertThat(column(about.getTables(null, "%", "ALL_s%", null), "TABLE_TYPE"))
                    .containsExactly("TABLE", "VIEW");
            assertThat(column(about.getColumns(null, null, "all\\_sales", null), "TYPE_NAME"))
                    .containsExactly("VARCHAR", "DOUBLE", "DATE");
            assertThat(column(other.createStatement().executeQuery("from allxsales order by day"), "Ulm"))
                    .containsExactly("1", "0");
            assertThat(column(connection.getMetaData().getTables(null, null, null, null), "TABLE_NAME"))
                    .containsExactly("all_sales");
        }
    }

    @Test
    void writingAndWrongUrlsAreRefused() {
        assertThatThrownBy(() -> firstRow("copy all_sales to '" + folder + "/copy.csv'"))
                .hasMessageContaining("read-only");
        assertThatThrownBy(() -> firstRow("create table '" + folder + "/delta' as select 1 as n"))
                .hasMessageContaining("read-only");
        assertThat(folder.resolve("delta")).doesNotExist();
        assertThatThrownBy(() -> firstRow("delete from all_sales")).isInstanceOf(SQLException.class);
        assertThatThrownBy(() -> DriverManager.getConnection(url + "&cert=x"))
                .hasMessageContaining("unknown property cert");
        assertThatThrownBy(() -> DriverManager.getConnection(url + ".gone")).hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> DriverManager.getConnection("jdbc:akkord:nearby"))
                .hasMessageContaining("HOST:PORT");
    }

    @Test
    void aLocalSessionObeysItsSettings() throws SQLException {
        try (Connection limited = DriverManager.getConnection(url + "&akkord.files.allow=" + folder.resolve("other"))) {
            assertThatThrownBy(() -> limited.createStatement().execute("from all_sales"))
                    .hasMessageContainingAll("sales.csv", "akkord.files.allow");
        }
    }

    @Test
    void everyQuestionAboutTheDatabaseHasAnAnswer() throws Exception {
        Map<Class<?>, Object> primitives = Map.of(int.class, 1, boolean.class, false, Class.class, Object.class);
        for (Method method : DatabaseMetaData.class.getMethods()) {
            assertThat(method.invoke(
                            connection.getMetaData(),
                            Stream.of(method.getParameterTypes())
                                    .map(primitives::get)
                                    .toArray()))
                    .isNotNull();
        }
        assertThat(Stream.of(DatabaseMetaData.class.getMethods()).map(Method::getName))
                .containsAll(ResourceBundle.getBundle("io.akkord.jdbc.metadata").keySet());
    }

    /** The compiler cannot check what a proxy calls. */
    @Test
    void eachPublicMethodAndEachCaseIsAMethodOfJdbc() throws Exception {
        for (Class<?> api : List.of(
                Connection.class,
                Statement.class,
                PreparedStatement.class,
                ResultSet.class,
                ResultSetMetaData.class,
                DatabaseMetaData.class)) {
            String name = "io.akkord.jdbc.Jdbc" + api.getSimpleName();
            for (Method method : Class.forName(name).getDeclaredMethods()) {
                if (Modifier.isPublic(method.getModifiers())) {
                    assertThat(api.getMethod(method.getName(), method.getParameterTypes())
                                    .getReturnType())
                            .isEqualTo(method.getReturnType());
                }
            }
            String source = Files.readString(Path.of("src/main/java", name.replace('.', '/') + ".java"));
            List<String> cases = Pattern.compile("case (\"[a-z][^>]*)->")
                    .matcher(source)
                    .results()
                    .flatMap(found ->
                            Stream.of(found.group(1).replaceAll("[\"\\s]", "").split(",")))
                    .toList();
            assertThat(Stream.of(api, ParameterMetaData.class)
                            .flatMap(type -> Stream.of(type.getMethods()))
                            .map(Method::getName))
                    .containsAll(cases);
        }
    }

    @Test
    void aTimestampKeepsItsInstantAndItsLocalTimeInAnotherZoneThanTheConnections() throws SQLException {
        try (PreparedStatement query = connection.prepareStatement(
                "select [timestamptz '2024-01-01 12:00:00Z' = ?, timestamp '2024-01-01 21:00:00' = ?, timestamp '2024-01-01 21:00:00' <= ?]::text same")) {
            for (int index = 1; index <= 3; index++) {
                query.setTimestamp(
                        index,
                        Timestamp.from(Instant.parse("2024-01-01T12:00:00Z")),
                        Calendar.getInstance(TimeZone.getTimeZone("Asia/Tokyo")));
            }

            assertThat(column(query.executeQuery(), "same")).containsExactly("[true, true, true]");
        }
    }
}
