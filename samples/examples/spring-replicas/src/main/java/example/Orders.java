package example;

import io.akkord.api.Outbox;
import io.akkord.api.Task;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

/** Stores each change of an order in one transaction with the request to its workflow. */
@Service
public class Orders {

    private final JdbcTemplate jdbc;
    private final Outbox outbox;
    private final Fulfilment fulfilment;

    public Orders(JdbcTemplate jdbc, Outbox outbox, Fulfilment fulfilment) {
        this.jdbc = jdbc;
        this.outbox = outbox;
        this.fulfilment = fulfilment;
        // A real service would use a migration tool. The lock is for replicas that start at the same time.
        jdbc.execute("SELECT pg_advisory_xact_lock(1);"
                + " CREATE TABLE IF NOT EXISTS orders (id TEXT PRIMARY KEY, approved BOOLEAN)");
    }

    @Transactional
    public void place(String id, boolean covered) {
        if (jdbc.update("INSERT INTO orders VALUES (?) ON CONFLICT DO NOTHING", id) == 1) {
            outbox.submit(id, Task.call(fulfilment::run, id, covered));
        }
    }

    @Transactional
    public void answer(String id, boolean approved) {
        String sql = "UPDATE orders SET approved = ? WHERE id = ? AND approved IS NULL";
        if (jdbc.update(sql, approved, id) == 1) {
            outbox.signal(id, "approved", approved);
        }
    }
}
