package io.akkord.api.internal.view;

import io.akkord.api.Durability;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Outbox;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.RuntimeSession;
import java.sql.Connection;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Supplier;

/** Passes each request through its session, so that views of the session apply to it. */
public record SessionOutbox(Session session, Supplier<ApplicationTransaction> transaction) implements Outbox {

    public static Outbox of(Session session, Connection connection) {
        Objects.requireNonNull(connection, "connection");
        ApplicationTransaction transaction =
                connection instanceof ApplicationTransaction tracked ? tracked : () -> connection;
        return new SessionOutbox(session, () -> transaction);
    }

    @Override
    public void submit(Task<?> task, GraphOptions options) {
        if (options.id().isEmpty() || options.durability() == Durability.NONE) {
            throw new IllegalArgumentException(
                    "a graph that starts in a transaction needs a name and a journal; use withId, and do not use Durability.NONE");
        }
        sender().submitInTransaction(transaction.get(), task, options);
    }

    @Override
    public void signal(String graph, String name, Object value) {
        if (CurrentSession.isBound()) {
            requireStep();
            throw new IllegalStateException("a step may run again after its commit, and would then repeat the signal \""
                    + name + "\"; give an idempotency key, such as EffectToken.current().text()");
        }
        signal(graph, name, value, UUID.randomUUID().toString());
    }

    @Override
    public void signal(String graph, String name, Object value, String idempotencyKey) {
        sender().signalInTransaction(transaction.get(), GraphId.of(graph), name, value, idempotencyKey);
    }

    private RuntimeSession sender() {
        if (CurrentSession.isBound()) {
            requireStep();
        }
        return RuntimeSession.of(session);
    }

    private static void requireStep() {
        try {
            EffectToken _ = EffectToken.current();
        } catch (IllegalStateException noEffect) {
            throw new IllegalStateException(
                    "a transaction of a workflow method or a pure task is not recorded, so a replay would repeat it; move it into a step, or submit and signal through Session.current()",
                    noEffect);
        }
    }
}
