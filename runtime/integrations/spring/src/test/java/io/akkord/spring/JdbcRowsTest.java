package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.TestSession;
import io.akkord.api.Task;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.util.LinkedCaseInsensitiveMap;

class JdbcRowsTest {

    /** The rows of JdbcTemplate have this class. */
    static List<Map<String, Object>> query() {
        Map<String, Object> row = new LinkedCaseInsensitiveMap<>();
        row.put("name", null);
        row.put("customerid", 7);
        return List.of(row);
    }

    static Object customer(List<Map<String, Object>> rows) {
        return rows.get(0).get("customerId");
    }

    @Test
    void aRowIgnoresCaseAndKeepsItsOrderAsAResultAndAsAnArgument() {
        try (TestSession session = TestSession.start()) {
            List<Map<String, Object>> rows = session.compute(Task.call(JdbcRowsTest::query));

            assertThat(rows).isEqualTo(query());
            assertThat(rows.get(0).keySet()).containsExactly("name", "customerid");
            assertThat(customer(rows)).isEqualTo(7);
            assertThat(session.compute(Task.call(JdbcRowsTest::customer, query())))
                    .isEqualTo(7);
        }
    }
}
