package io.akkord.table;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.execution.direct.DirectSession;
import io.akkord.execution.inline.InlineSession;
import io.akkord.table.schema.TableException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;

/** An inline session, and a few rows in several partitions. */
abstract class WithTables {
    record Order(int customer, String day, String status, double price, Double discount) {}

    record Person(int id, String name) {}

    final Session session = new InlineSession();
    final Tables tables = Tables.in(session).withPartitionBytes(150);
    final Table orders = tables.of(List.of(
            new Order(1, "mon", "F", 200, 0.5),
            new Order(1, "mon", "F", 50, 0.0),
            new Order(2, "mon", "F", 400, 0.25),
            new Order(2, "tue", "O", 10, null),
            new Order(3, "tue", "F", 40, 0.0)));
    final Table people = tables.of(List.of(new Person(1, "Ada"), new Person(2, "Bo"), new Person(4, "Cy")));

    @AfterEach
    void closeSession() {
        session.close();
    }

    /** The values of each row, with blanks between them. */
    static List<String> lines(Table table) {
        return table.rows().stream()
                .map(row -> row.values().stream().map(RowFormatter::plain).collect(Collectors.joining(" ")))
                .toList();
    }

    static void assertRefused(Runnable action, String... words) {
        assertThatThrownBy(action::run).isInstanceOf(TableException.class).hasMessageContainingAll(words);
    }

    /** Opens a session whose tasks overlap their requests, which those of an inline session do not. */
    static Session sessionWithThreads(Path scratch) {
        return new DirectSession(scratch, new Provisions.Limits(1 << 28, 1, List.of("*")), 1 << 26);
    }
}
