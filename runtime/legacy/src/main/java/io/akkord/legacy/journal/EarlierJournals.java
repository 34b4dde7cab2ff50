package io.akkord.legacy.journal;

import io.akkord.persistence.leveldb.OldJournals;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * Releases 0.1 and 0.2 read no version, so their LevelDB journals get a key on which their scan of the ids fails at the start. Other
 * journals do not, because the releases that read the version would fail on it too, before they can explain why.
 */
public final class EarlierJournals implements OldJournals {

    /** Follows the keys of the persistence ids, and is too short to be one of them. */
    private static final byte[] FENCE = {0, 0, 0, 1, -1};

    @Override
    public void fence(Predicate<byte[]> hasKey, boolean isUnversioned, BiConsumer<byte[], byte[]> target) {
        if (isUnversioned || hasKey.test(FENCE)) {
            target.accept(FENCE.clone(), new byte[0]);
        }
    }
}
