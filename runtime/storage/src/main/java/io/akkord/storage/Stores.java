package io.akkord.storage;

import io.akkord.storage.bucket.BucketStore;
import io.akkord.storage.bucket.S3;
import io.akkord.storage.store.LocalStore;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.Store;
import io.akkord.storage.store.Variables;
import java.io.IOException;

/** Which store a scheme means. Variables are read each time, so that new credentials count at once. */
final class Stores {
    private Stores() {}

    static Store of(Location location, Variables variables) throws IOException {
        return switch (location.scheme()) {
            case "file" -> new LocalStore();
            case "s3" -> BucketStore.of(S3.service(location.authority(), variables), variables);
            default -> throw new IOException(location + ": there is no store for " + location.scheme() + ":");
        };
    }
}
