package io.akkord.storage;

import io.akkord.storage.internal.StorageAccess;
import io.akkord.storage.internal.TableFormats;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.util.List;

/** Found by name through {@link io.akkord.api.internal.Access}. */
final class Internals implements StorageAccess {

    @Override
    public Location locate(Storage storage, String url) throws IOException {
        return storage.locate(url);
    }

    @Override
    public TableFormats tableFormats(Storage storage, Location location) throws IOException {
        return storage.tableFormats(location);
    }

    @Override
    public Store store(Storage storage, Location location) throws IOException {
        return storage.store(location);
    }

    @Override
    public IOException librariesMissing(Compression compression, LinkageError cause) {
        return compression.librariesMissing(cause);
    }

    @Override
    public StoredFile storedFileOf(Entry file) throws IOException {
        return StoredFile.of(file);
    }

    @Override
    public Guard guard(Storage storage) {
        return storage.guard();
    }

    @Override
    public Entry entry(StoredFile file) {
        return file.entry();
    }

    @Override
    public String withoutEnding(String name) {
        return Compression.withoutEnding(name);
    }

    @Override
    public List<StoredFile> filesStartingWith(Storage storage, String folder, String prefix) throws IOException {
        return storage.filesStartingWith(folder, prefix);
    }
}
