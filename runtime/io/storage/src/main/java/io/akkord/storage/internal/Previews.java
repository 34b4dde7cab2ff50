package io.akkord.storage.internal;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.web.WebStore;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Hands the version of a web file from the detection of its format to the one listing that follows it. For any thread. */
final class Previews {
    /** The listing may never come, or come on another worker, and a later query must not get an old answer. */
    private static final Duration VALIDITY = Duration.ofSeconds(2);

    private static final Map<Key, Preview> WAITING = new ConcurrentHashMap<>();

    private record Key(Guard guard, Location location) {}

    private record Preview(StoredFile file, long nanoTime) {
        boolean hasExpired() {
            return System.nanoTime() - nanoTime > VALIDITY.toNanos();
        }
    }

    private Previews() {}

    static StoredFile stat(Storage storage, String url) throws IOException {
        StoredFile file = storage.stat(url);
        WAITING.values().removeIf(Preview::hasExpired);
        if (WebStore.isDownloaded(StorageAccess.INSTANCE.entry(file))) {
            WAITING.put(
                    new Key(StorageAccess.INSTANCE.guard(storage), Location.of(url)),
                    new Preview(file, System.nanoTime()));
        }
        return file;
    }

    static StoredFile takeOrStat(Storage storage, String url) throws IOException {
        Preview preview = WAITING.remove(new Key(StorageAccess.INSTANCE.guard(storage), Location.of(url)));
        return preview == null || preview.hasExpired() ? storage.stat(url) : preview.file();
    }
}
