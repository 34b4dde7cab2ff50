package io.akkord.storage.internal;

import io.akkord.api.internal.Access;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.util.List;

/** The package-private members of {@code io.akkord.storage} that other packages need. */
public interface StorageAccess {

    StorageAccess INSTANCE = Access.to(Storage.class, StorageAccess.class);

    Location locate(Storage storage, String url) throws IOException;

    TableFormats tableFormats(Storage storage, Location location) throws IOException;

    Store store(Storage storage, Location location) throws IOException;

    IOException librariesMissing(Compression compression, LinkageError cause);

    StoredFile storedFileOf(Entry file) throws IOException;

    Guard guard(Storage storage);

    Entry entry(StoredFile file);

    String withoutEnding(String name);

    List<StoredFile> filesStartingWith(Storage storage, String folder, String prefix) throws IOException;
}
