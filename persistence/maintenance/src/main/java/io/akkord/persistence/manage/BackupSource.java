package io.akkord.persistence.manage;

import io.akkord.api.GraphStatus;
import io.akkord.persistence.outbox.OutboxRow;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;

/** What a {@link Backup} asks a cluster about its streams and its sent code. Safe for use by several threads. */
public interface BackupSource extends Backup.ResultSource {

    /** The graphs that a stream has now, the oldest first. */
    List<GraphStatus> rounds(String stream);

    /**
     * The size of the state with which the last completed one of these rounds has left the stream.
     *
     * @throws io.akkord.api.GraphNotFoundException if that round was deleted meanwhile
     */
    long stateBytes(List<GraphStatus> rounds);

    /**
     * Returns a text that stays the same while the stream merely runs on, and changes when it stops, starts or gets another program.
     *
     * @throws io.akkord.api.GraphNotFoundException if one of the rounds was deleted meanwhile
     */
    String revision(List<GraphStatus> rounds);

    /** See {@link io.akkord.execution.checkpoint.StateFiles#of}. */
    List<String> stateFiles(String stream);

    /** See {@link io.akkord.execution.checkpoint.StateFiles#read}. */
    Optional<byte[]> stateFilePart(String file, long offset);

    /** See {@link io.akkord.execution.checkpoint.CodeFiles#read}. */
    Optional<byte[]> codePart(String hash, long offset);

    /** Returns the last row of the outbox below an id. */
    default Optional<OutboxRow> outboxRowBelow(long id) {
        return Optional.empty();
    }

    /** Returns the source for a journal without streams, sent code and pending requests. It refuses questions about them. */
    static BackupSource onlyHistories() {
        return (BackupSource) Proxy.newProxyInstance(
                BackupSource.class.getClassLoader(),
                new Class<?>[] {BackupSource.class},
                (proxy, method, arguments) -> {
                    if (!method.isDefault()) {
                        throw new IllegalStateException("the backup needs a running cluster for " + method.getName());
                    }
                    return InvocationHandler.invokeDefault(proxy, method, arguments);
                });
    }
}
