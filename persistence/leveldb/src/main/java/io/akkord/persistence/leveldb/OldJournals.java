package io.akkord.persistence.leveldb;

import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** The part of the module for {@linkplain io.akkord.api.internal.OldData old data} that keeps earlier releases out of a LevelDB journal. */
public interface OldJournals {

    /**
     * Writes the keys that a migrated journal needs for that.
     *
     * @param hasKey tells whether the journal has a key
     * @param isUnversioned whether it has histories but no version
     */
    void fence(Predicate<byte[]> hasKey, boolean isUnversioned, BiConsumer<byte[], byte[]> target);
}
