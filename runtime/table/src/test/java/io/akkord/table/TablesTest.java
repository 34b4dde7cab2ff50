package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.execution.inline.InlineSession;
import java.util.List;
import org.junit.jupiter.api.Test;

class TablesTest {
    record Person(int id, String name) {}

    @Test
    void recordsAndValuesReachAQuery() {
        try (Session session = new InlineSession()) {
            Tables tables = Tables.in(session);
            Table people = tables.of(List.of(new Person(1, "Ada"), new Person(2, null)));
            assertThat(tables.sql("select name, '{0}' from {0} where id = {1};", people, 2)
                            .rows()
                            .get(0)
                            .values())
                    .containsExactly(null, "{0}");
            assertThat(people.count()).isEqualTo(2);
        }
    }
}
