package io.akkord.storage.internal.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BucketTest {

    @Test
    void theNativeLibraryDoesNotKeepWhatItHasRead(@TempDir Path folder) throws IOException {
        Files.write(folder.resolve("a"), new byte[1000]);
        Service disk = new Service("fs", Map.of("root", folder.toString()), "", new Service.Rights("", "", "", ""));
        Bucket bucket = new Bucket(disk, Duration.ofMinutes(1));
        List<WeakReference<byte[]>> results = new ArrayList<>();

        for (int i = 0; i < 50; i++) {
            results.add(new WeakReference<>(bucket.readAnyVersion(Location.of("s3://bucket/a"), 0, 1000)));
        }
        System.gc();

        // The threads of the last requests may not have ended yet.
        assertThat(results).filteredOn(result -> result.get() == null).hasSizeGreaterThan(25);
    }
}
