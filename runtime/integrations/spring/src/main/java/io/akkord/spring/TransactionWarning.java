package io.akkord.spring;

import io.akkord.execution.log.Notice;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.util.ClassUtils;

/** Warns once if the application starts or signals a workflow inside a transaction that the request is not part of. */
final class TransactionWarning {

    private static final Set<String> REQUESTS = Set.of("submit", "compute", "computeAll", "signal", "signalWithStart");

    private final AtomicBoolean isDue = new AtomicBoolean(ClassUtils.isPresent(
            "org.springframework.transaction.support.TransactionSynchronizationManager",
            TransactionWarning.class.getClassLoader()));

    void before(String method) {
        if (isDue.get() && REQUESTS.contains(method) && SpringTransaction.isActive() && isDue.getAndSet(false)) {
            Notice.give(
                    "Session." + method
                            + " was called inside a transaction. It takes effect at once, so a step may miss uncommitted rows, and a"
                            + " rollback does not undo it. Inject io.akkord.api.Outbox to start or signal a workflow exactly if the transaction commits. This warning appears only once.");
        }
    }
}
