package example;

import io.akkord.api.GraphNotFoundException;
import io.akkord.api.Outbox;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionTemplate;

/** Starts and signals workflows in transactions of both managers, and prints what has become of them. */
@SpringBootApplication(proxyBeanMethods = false)
public record Program(Session akkord, Outbox outbox, DataSource database) {

    public static void main(String[] arguments) {
        try (var spring = SpringApplication.run(Program.class, arguments)) {
            Program program = spring.getBean(Program.class);
            program.use("jpa", spring.getBean(JpaTransactionManager.class));
            program.use("jdbc", new JdbcTransactionManager(program.database));
        }
    }

    private void use(String name, PlatformTransactionManager manager) {
        TransactionTemplate transactions = new TransactionTemplate(manager);
        transactions.setPropagationBehavior(TransactionDefinition.PROPAGATION_REQUIRES_NEW);
        transactions.executeWithoutResult(outer -> {
            new JdbcTemplate(new DelegatingDataSource(database)).execute("SELECT 'another data source'");
            outbox.submit(name + "-undone", Task.literal("started"));
            akkord.submit(name + "-ordinary", Task.literal("started"));
            try {
                akkord.signal(name + "-ordinary", "word", "early");
            } catch (IllegalStateException refused) {
                System.out.println(name + " refused: " + refused.getMessage());
            }
            transactions.executeWithoutResult(inner -> outbox.submit(name, Task.awaiting("word", String.class)));
            outbox.signal(name, "word", "undone");
            outer.setRollbackOnly();
        });
        transactions.executeWithoutResult(transaction -> {
            if (manager instanceof JdbcTransactionManager) {
                Object savepoint = transaction.createSavepoint();
                outbox.signal(name, "word", "undone");
                transaction.rollbackToSavepoint(savepoint);
            }
            outbox.signal(name, "word", "committed");
        });
        akkord.compute(Task.call(this::startInStep, name + "-child").effect());
        System.out.println(name + ": "
                + Stream.of("", "-undone", "-ordinary", "-child")
                        .map(suffix -> result(name + suffix))
                        .toList());
    }

    public String startInStep(String name) {
        new TransactionTemplate(new JdbcTransactionManager(database))
                .executeWithoutResult(transaction -> outbox.submit(name, Task.literal("child")));
        return name;
    }

    private String result(String name) {
        try {
            return akkord.attach(name, String.class).await();
        } catch (GraphNotFoundException e) {
            return "unknown";
        }
    }
}
