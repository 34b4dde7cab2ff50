package io.akkord.cluster.node;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Operation;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.api.internal.RuntimeSession;
import java.util.List;

/** A session that stands for another one. */
public interface ForwardingSession extends Session, RuntimeSession {
    /** The one for which it stands now. */
    Session inner();

    @Override
    default Session unrecorded() {
        return RuntimeSession.of(inner()).unrecorded();
    }

    @Override
    default Sharing sharing() {
        return RuntimeSession.of(inner()).sharing();
    }

    @Override
    default void submitInTransaction(ApplicationTransaction transaction, Task<?> task, GraphOptions options) {
        RuntimeSession.of(inner()).submitInTransaction(transaction, task, options);
    }

    @Override
    default void signalInTransaction(
            ApplicationTransaction transaction, GraphId graph, String name, Object value, String key) {
        RuntimeSession.of(inner()).signalInTransaction(transaction, graph, name, value, key);
    }

    @Override
    default long digest(Operation method, List<Object> arguments) {
        return RuntimeSession.of(inner()).digest(method, arguments);
    }

    @Override
    default long fingerprint(Operation function) {
        return RuntimeSession.of(inner()).fingerprint(function);
    }
}
