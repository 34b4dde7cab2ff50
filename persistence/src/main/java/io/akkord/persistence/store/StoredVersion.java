package io.akkord.persistence.store;

/** Where a journal keeps the {@link ClusterVersion} of its cluster. Safe for use by several threads. */
public interface StoredVersion {

    /**
     * The version; a journal that is still empty begins with the newest.
     *
     * @throws JournalUnavailableException if it cannot be read, or is newer than this build
     */
    int read();

    /**
     * Stores a higher version durably.
     *
     * @throws JournalUnavailableException if it cannot be written
     */
    void raise(int version);

    /** Whether another coordinator may raise it. */
    boolean isShared();
}
