package io.akkord.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.DataClassRowMapper;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;
import sqlline.SqlLine;

class OtherClientsTest extends WithConnection {
    record Sale(String city, double price, LocalDate day) {}

    @Test
    void springQueriesThroughAPoolAndInATransaction() {
        try (HikariDataSource pool = new HikariDataSource()) {
            pool.setJdbcUrl(url);
            pool.setMaximumPoolSize(2);
            JdbcTemplate jdbc = new JdbcTemplate(pool);
            LocalDate day = LocalDate.of(2026, 1, 3);

            List<Sale> sales = new TransactionTemplate(new DataSourceTransactionManager(pool))
                    .execute(status -> jdbc.query(
                            "from all_sales where day = ? and ? is null",
                            new DataClassRowMapper<>(Sale.class),
                            day,
                            null));

            assertThat(sales).containsExactly(new Sale("Bonn", 2, day));
            assertThatThrownBy(() -> jdbc.queryForList("select nothing")).isInstanceOf(DataAccessException.class);
            assertThat(Stream.of(1, 2, 4)
                            .parallel()
                            .map(least -> jdbc.queryForObject(
                                    "select count(*) from all_sales where price > ?", Integer.class, least)))
                    .containsExactly(3, 2, 0);
            assertThat(jdbc.queryForRowSet("from all_sales").last()).isTrue();
        }
    }

    @Test
    void sqlLineBrowsesAndQueries() throws IOException {
        Path script = Files.writeString(folder.resolve("script.sql"), """
                !tables
                !columns all_sales
                !primarykeys all_sales
                !dbinfo
                select city, sum(price) from all_sales group by city;
                explain analyze from all_sales;
                """);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SqlLine tool = new SqlLine();
        tool.setOutputStream(out);
        tool.setErrorStream(out);
        String[] arguments = {
            "-u",
            url,
            "-n",
            "",
            "-p",
            "",
            "--outputformat=csv",
            "--historyfile=" + folder.resolve("history"),
            "--run=" + script
        };

        SqlLine.Status status = tool.begin(arguments, InputStream.nullInputStream(), false);

        assertThat(out.toString(StandardCharsets.UTF_8))
                .contains("'all_sales','VIEW'", "'price','8','DOUBLE'", "'Bonn','5.5'", "stage 1")
                .doesNotContain("Error", "Exception");
        assertThat(status).isEqualTo(SqlLine.Status.OK);
    }
}
