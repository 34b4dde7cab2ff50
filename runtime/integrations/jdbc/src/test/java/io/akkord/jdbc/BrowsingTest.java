package io.akkord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class BrowsingTest extends WithConnection {

    private static List<String> texts(Connection on, String sql) throws SQLException {
        return column(on.createStatement().executeQuery(sql), "x");
    }

    @Test
    void aToolFindsTheViewsByWalkingCatalogsAndSchemas() throws SQLException {
        DatabaseMetaData about = connection.getMetaData();

        assertThat(column(about.getCatalogs(), "TABLE_CAT")).containsExactly(connection.getCatalog());
        assertThat(column(about.getSchemas(), "TABLE_SCHEM")).containsExactly("main");
        assertThat(column(about.getTables("memory", "main", "%", null), "TABLE_SCHEM"))
                .containsExactly("main");
        assertThat(column(about.getTables(null, "other", "%", null), "TABLE_NAME"))
                .isEmpty();
        assertThat(column(about.getColumns("memory", "main", "all_sales", "%"), "COLUMN_NAME"))
                .containsExactly("city", "price", "day");
        assertThat(
                        texts(
                                connection,
                                "select concat_ws(' ', table_type, column_name, data_type) x from information_schema.tables"
                                        + " join information_schema.columns c using (table_name) where c.table_catalog ="
                                        + " current_database() and c.table_schema = current_schema() order by ordinal_position"))
                .containsExactly("VIEW city VARCHAR", "VIEW price DOUBLE", "VIEW day DATE");
        assertThat(texts(connection, "select constraint_name x from information_schema.table_constraints"))
                .isEmpty();
        assertThat(
                        texts(
                                connection,
                                "select duckdb_views.view_name || count(*) x from duckdb_views() join duckdb_columns() c"
                                        + " on c.table_name = view_name where not c.internal and c.is_nullable group by view_name"))
                .containsExactly("all_sales3");
    }

    @Test
    void aQualifiedNameMeansTheViewAndNothingElse() throws SQLException {
        for (String sql : List.of(
                "select max(\"memory\".\"main\".\"all_sales\".\"city\") x from \"memory\".\"main\".\"all_sales\"",
                "select max(all_sales.city) x from MAIN.all_sales",
                "with all_sales as (select 'no' city) select max(s.city) x from all_sales, main.all_sales s",
                "select main.all_sales x from (select 'Ulm' all_sales) main")) {
            assertThat(texts(connection, sql)).as(sql).containsExactly("Ulm");
        }
    }

    @Test
    void aBrokenViewFailsOnlyItsOwnQueriesUntilItsFileArrives() throws Exception {
        Path late = folder.resolve("late.csv");
        Path init = Files.writeString(
                folder.resolve("broken.sql"),
                "create view today as from '" + late + "'; create macro latest() as table from today;"
                        + " create view main.fine as select 1 today;");
        try (Connection other = DriverManager.getConnection("jdbc:akkord:local?init=" + init)) {
            assertThat(texts(other, "select 0, today x from fine")).containsExactly("1");
            assertThat(texts(other, "select table_name x from information_schema.columns"))
                    .containsExactly("fine");
            assertThatThrownBy(() -> texts(other, "from today")).hasMessageContaining("late.csv");
            assertThatThrownBy(() -> other.createStatement().execute("create view checked as from today"))
                    .hasMessageContaining("late.csv");

            Files.writeString(late, "x\n7\n");

            assertThat(texts(other, "from latest()")).containsExactly("7");
        }
    }
}
