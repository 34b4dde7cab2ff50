package io.akkord.execution.rows;

import io.akkord.execution.log.Notice;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** The way of one process to the {@link FileRows}. A node connects it anew with each of its actor systems. */
public final class StoreDatabase {

    /** What a node can find out about the other nodes. */
    public interface Peers {

        /** Returns why the coordinators would not find a file in this node's directory or bucket, or nothing if they would. */
        Optional<String> mismatch() throws IOException;

        /** Returns whether a trusted certificate is that of a node, and not that of a user. */
        boolean isNode(X509Certificate certificate);
    }

    private final boolean isDefault;
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile @Nullable FileRows rows;
    private volatile @Nullable Peers peers;
    private volatile boolean wasUsed;

    /** @param isDefault whether this process puts files into a database that has none yet */
    public StoreDatabase(boolean isDefault) {
        this.isDefault = isDefault;
    }

    public boolean isDefault() {
        return isDefault;
    }

    public void connect(FileRows next) {
        rows = next;
    }

    public void compareWith(Peers others) {
        peers = others;
    }

    /** Returns the rows if the cluster uses them. */
    public Optional<FileRows> rows() throws IOException {
        FileRows present = rows;
        if (present == null) {
            throw new IOException("this node has not joined its cluster yet");
        }
        boolean isUsed = present.isUsed();
        wasUsed = isUsed;
        return isUsed ? Optional.of(present) : Optional.empty();
    }

    /** Returns the last answer of {@link #rows} without waiting. */
    public boolean wasUsed() {
        return wasUsed;
    }

    /** See {@link Peers#mismatch}. */
    public Optional<String> mismatch() throws IOException {
        Peers others = peers;
        return others == null ? Optional.empty() : others.mismatch();
    }

    public boolean isNode(X509Certificate certificate) {
        Peers others = peers;
        return others != null && others.isNode(certificate);
    }

    /** Warns once that data goes to a directory which nobody has chosen for it. */
    public void warnOfDirectory(String reason, String directory) {
        if (isDefault && !hasWarned.getAndSet(true)) {
            Notice.give(
                    reason + ", so it goes to the directory " + directory
                            + " and is lost with that disk. Set akkord.storage.checkpoints to a durable directory or bucket that all nodes share. This warning is given once");
        }
    }
}
