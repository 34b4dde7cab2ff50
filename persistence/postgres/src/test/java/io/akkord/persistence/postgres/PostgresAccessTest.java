package io.akkord.persistence.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

class PostgresAccessTest {

    private static PostgresAccess at(String rest) {
        return new PostgresAccess(PostgresAccess.URL_PREFIX + rest, "ada", "", "akkord");
    }

    @Test
    void everyFormOfUrlThatTheDriverKnowsIsAccepted() {
        for (String rest : List.of(
                "",
                "akkord",
                "//",
                "///",
                "///akkord",
                "//db/",
                "//my_db.example:5432/my%20graphs",
                "//db:5432/my@graphs",
                "//one:5432,two/akkord?ssl=true&password=a%25b/c?d:e@f",
                "//[::1]:5432,[fe80::1%eth0]/akkord",
                "//::1:5432/akkord",
                "//?service=journal")) {
            assertThat(PostgresAccess.isWellFormed(PostgresAccess.URL_PREFIX + rest))
                    .as(rest)
                    .isTrue();
        }
    }

    @Test
    void aUrlThatTheDriverWouldQuoteIsRefusedWithoutItsPassword() {
        for (String rest : List.of(
                "//ada:Zebra@db/akkord",
                "//ada:Zebra@db:5432/akkord",
                "//ada:Zebra?x@db/akkord",
                "ada:Zebra@db",
                "//db?password=Zebra",
                "//db/a/b?password=Zebra",
                "//db:70000/akkord?password=Zebra",
                "//db/akkord&password=Zebra",
                "//db/akkord?password=Zebra%x")) {
            assertThatThrownBy(() -> at(rest), rest)
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageNotContaining("Zebra");
        }
    }

    @Test
    void whatTheDriverQuotesIsRedactedInAllCausesAndAnOutageRemainsOne() {
        PostgresAccess access = at("//db/akkord?password=Zebra Yak");
        SQLException thrown = new SQLException("cannot use " + access.url(), "08001", new Exception(access.url()));
        StringWriter trace = new StringWriter();

        Exception explained = PostgresProblems.explain(access, thrown);
        explained.printStackTrace(new PrintWriter(trace));

        assertThat(trace.toString()).contains("//db/akkord").doesNotContain("Zebra", "Yak");
        assertThat(PostgresProblems.isOutage(explained)).isTrue();
    }
}
