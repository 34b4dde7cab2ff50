package io.akkord.spring;

import io.akkord.api.Results;
import io.akkord.api.internal.ApplicationTransaction;
import io.akkord.api.internal.CurrentSession;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.execution.outbox.TransactionActions;
import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transaction that Spring has bound to the calling thread. This class needs spring-tx on the class path. */
final class SpringTransaction implements ApplicationTransaction {

    private SpringTransaction() {}

    /** Listeners that run after the end of a transaction still see its resources, but no synchronization. */
    static boolean isActive() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.isSynchronizationActive();
    }

    static boolean mayRollBackWrites() {
        return isActive() && !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
    }

    /** Only the stack shows that the caller is a synchronization's {@code afterCommit}. */
    static boolean hasCommitted() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getMethodName().equals("invokeAfterCommit")));
    }

    static ApplicationTransaction current() {
        if (!isActive()) {
            throw new IllegalStateException(
                    "the Outbox needs a transaction, but this thread has none; call it from a @Transactional method, or use the Session");
        }
        return new SpringTransaction();
    }

    @Override
    public Connection connection() {
        List<ConnectionHolder> holders = TransactionSynchronizationManager.getResourceMap().values().stream()
                .filter(ConnectionHolder.class::isInstance)
                .map(ConnectionHolder.class::cast)
                .filter(SpringTransaction::willCommit)
                .toList();
        if (holders.size() != 1) {
            throw new IllegalStateException(
                    "the Outbox needs the connection of one JDBC or JPA transaction, but this thread has "
                            + holders.size() + "; pass the right connection to Session.inTransaction");
        }
        return holders.getFirst().getConnection();
    }

    /**
     * Spring also binds the connections of other data sources that are used during a transaction, and never commits them. It
     * marks those as synchronized but not active. The JDBC transaction manager sets both marks, and the JPA one sets neither.
     */
    private static boolean willCommit(ConnectionHolder holder) {
        return !holder.isSynchronizedWithTransaction()
                || Boolean.TRUE.equals(new DirectFieldAccessor(holder).getPropertyValue("transactionActive"));
    }

    @Override
    public void afterCommit(Runnable action) {
        Deferred deferred = TransactionSynchronizationManager.getSynchronizations().stream()
                .filter(Deferred.class::isInstance)
                .map(Deferred.class::cast)
                .findFirst()
                .orElseGet(() -> new Deferred(new TransactionActions()));
        TransactionSynchronizationManager.registerSynchronization(deferred);
        deferred.actions().add(action);
    }

    private record Deferred(TransactionActions actions) implements TransactionSynchronization {

        @Override
        public void savepoint(Object savepoint) {
            actions.savepoint(savepoint);
        }

        @Override
        public void savepointRollback(Object savepoint) {
            actions.rollBackTo(savepoint);
        }

        /** An inline session runs steps in the caller's thread, and in this one they would join the finished transaction. */
        @Override
        public void afterCommit() {
            if (CurrentSession.isBound()) {
                actions.commit();
            } else {
                Results.await(CompletableFuture.runAsync(actions::commit, DaemonThreads.executor("akkord-outbox")));
            }
        }
    }
}
