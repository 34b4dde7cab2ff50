package io.akkord.storage;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

class LocalStoreTest extends StoreContract {
    @TempDir
    Path directory;

    @Override
    String newFolder() throws IOException {
        return directory.toRealPath().toString();
    }
}
