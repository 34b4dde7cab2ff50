package io.akkord.spring;

import io.akkord.api.Graph;
import io.akkord.api.Task;
import io.akkord.execution.call.ProgramCalls;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Refuses to start or signal a workflow inside a transaction that the request is not part of. */
final class TransactionGuard {

    private static final boolean HAS_TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            TransactionGuard.class.getClassLoader());

    private TransactionGuard() {}

    /** Checks a call of a {@code Session} method outside a task. */
    static void check(String method, @Nullable Object @Nullable [] arguments) {
        if (HAS_TRANSACTIONS
                && arguments != null
                && SpringTransaction.mayRollBackWrites()
                && acts(method, arguments)
                && !SpringTransaction.hasCommitted()) {
            throw new IllegalStateException("Session." + method
                    + " was called inside a transaction. It would take effect at once, so a step could miss"
                    + " uncommitted rows, and a rollback would not undo it. Inject io.akkord.api.Outbox to start or signal a workflow exactly if the"
                    + " transaction commits. To act at once, make the call with Propagation.NOT_SUPPORTED");
        }
    }

    private static boolean acts(String method, @Nullable Object[] arguments) {
        return switch (method) {
            case "signal", "signalWithStart" -> true;
            case "submit", "compute", "computeAll" ->
                ProgramCalls.mayAct(
                        Stream.of(arguments).flatMap(TransactionGuard::tasksIn).toList());
            default -> false;
        };
    }

    private static Stream<Task<?>> tasksIn(@Nullable Object argument) {
        return switch (argument) {
            case Task<?> task -> Stream.of(task);
            case Graph graph -> graph.outputs().values().stream();
            case List<?> list -> list.stream().flatMap(TransactionGuard::tasksIn);
            case Object[] array -> Stream.of(array).flatMap(TransactionGuard::tasksIn);
            case null, default -> Stream.empty();
        };
    }
}
