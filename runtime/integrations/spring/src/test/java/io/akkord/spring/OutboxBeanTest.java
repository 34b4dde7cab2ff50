package io.akkord.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Outbox;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** The release checks use a real database, and the JPA transaction manager too. */
class OutboxBeanTest {

    private final Connection connection = idleConnection();
    private final TransactionTemplate transactions =
            new TransactionTemplate(new JdbcTransactionManager(new SingleConnectionDataSource(connection, false)));

    private static Connection idleConnection() {
        return (Connection) Proxy.newProxyInstance(
                OutboxBeanTest.class.getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> method.getReturnType() == boolean.class ? false : null);
    }

    @Test
    void anInlineSessionStartsOnlyTheWorkflowsOfCommittedTransactions() {
        try (var spring = Contexts.of(Map.of("akkord.mode", "inline"))) {
            spring.refresh();
            Outbox outbox = spring.getBean(Outbox.class);
            transactions.executeWithoutResult(transaction -> {
                outbox.submit("order", Task.literal("rolled back"));
                transaction.setRollbackOnly();
            });
            transactions.executeWithoutResult(transaction -> outbox.submit("order", Task.literal("committed")));

            assertThat(spring.getBean(Session.class)
                            .attach("order", String.class)
                            .await())
                    .isEqualTo("committed");
            assertThatThrownBy(() -> outbox.signal("order", "word", "a")).hasMessageContaining("needs a transaction");
        }
    }

    @Test
    void theConnectionOfAnotherDataSourceIsNotTakenForThatOfTheTransaction() {
        transactions.executeWithoutResult(transaction -> {
            new JdbcTemplate(new SingleConnectionDataSource(idleConnection(), false))
                    .execute((ConnectionCallback<Integer>) other -> 0);

            assertThat(SpringTransaction.current().connection()).isSameAs(connection);
        });
    }
}
