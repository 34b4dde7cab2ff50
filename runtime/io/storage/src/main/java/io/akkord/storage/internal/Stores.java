package io.akkord.storage.internal;

import io.akkord.storage.internal.bucket.Azure;
import io.akkord.storage.internal.bucket.BucketStore;
import io.akkord.storage.internal.bucket.Google;
import io.akkord.storage.internal.bucket.S3;
import io.akkord.storage.internal.hdfs.HdfsClient;
import io.akkord.storage.internal.hdfs.HdfsStore;
import io.akkord.storage.internal.hdfs.WebHdfs;
import io.akkord.storage.internal.store.Guard;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.OutageWaits;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Store;
import io.akkord.storage.internal.store.Variables;
import io.akkord.storage.internal.web.WebStore;
import java.io.IOException;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Which store a scheme means. Variables are read each time, so that new credentials count at once. */
public final class Stores {
    private static final class Hadoop {
        static final Optional<HdfsClient.Provider> PROVIDER = ServiceLoader.load(
                        HdfsClient.Provider.class, Stores.class.getClassLoader())
                .findFirst();
    }

    private Stores() {}

    public static Store of(Location location, Guard guard, Variables variables, @Nullable OutageWaits waits)
            throws IOException {
        String bucket = location.authority();
        return switch (location.scheme()) {
            case "file" -> new LocalStore();
            case "s3" -> BucketStore.of(S3.service(bucket, variables), variables, waits);
            case "gs" -> BucketStore.of(Google.service(bucket, variables), variables, waits);
            case "az" -> BucketStore.of(Azure.service(bucket, variables), variables, waits);
            case "hdfs", "webhdfs", "swebhdfs" ->
                new HdfsStore(
                        hdfs(location, variables), Retries.of(variables, location.scheme() + "://" + bucket, waits));
            case "http", "https" -> new WebStore(guard, Retries.of(variables), variables.timeout());
            default ->
                throw new IllegalArgumentException(location + ": there is no store for " + location.scheme()
                        + ":; use a path, or file:, s3:, gs:, az:, hdfs:, webhdfs:, swebhdfs:, http: or https:");
        };
    }

    private static HdfsClient hdfs(Location location, Variables variables) throws IOException {
        return location.scheme().equals("hdfs") && Hadoop.PROVIDER.isPresent()
                ? Hadoop.PROVIDER.get().connect(location, variables)
                : WebHdfs.of(location, variables);
    }
}
