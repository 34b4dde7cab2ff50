package io.akkord.storage.internal.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** S3Proxy, which checks signatures and keeps its buckets in files. */
public final class S3Server extends Server {
    private static @Nullable S3Server shared;

    private final String endpoint = "http://" + HOST + ":" + freePort();
    private final String key = UUID.randomUUID().toString();
    private final String secret = UUID.randomUUID().toString();
    private final Path buckets = Files.createDirectory(directory.resolve("buckets"));

    private S3Server() throws IOException {
        super("com.fasterxml.jackson.core:jackson-annotations:2.23", "org.gaul:s3proxy:4.4.0");
        Files.write(
                directory.resolve("s3proxy.conf"),
                List.of(
                        "s3proxy.endpoint=" + endpoint,
                        "s3proxy.authorization=aws-v2-or-v4",
                        "s3proxy.identity=" + key,
                        "s3proxy.credential=" + secret,
                        "jclouds.provider=filesystem",
                        "jclouds.filesystem.basedir=" + buckets));
        Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
                    <encoder><pattern>%level %logger: %message%n</pattern></encoder>
                  </appender>
                  <root level="warn"><appender-ref ref="out"/></root>
                </configuration>
                """);
    }

    /** The one server of this JVM, running, with its variables set as system properties; the first call takes some seconds. */
    public static synchronized S3Server shared() throws IOException {
        if (shared == null) {
            shared = new S3Server();
        }
        shared.launch();
        return shared;
    }

    /** Such as {@code http://127.0.0.1:41234}. */
    public String endpoint() {
        return endpoint;
    }

    /** A new bucket: {@code s3://name}. */
    @Override
    public String newFolder() throws IOException {
        return "s3://"
                + Files.createDirectory(buckets.resolve("b" + UUID.randomUUID()))
                        .getFileName();
    }

    /** Returns the directory in which the server keeps a bucket, or a folder of one. */
    public Path directoryOf(String url) {
        return buckets.resolve(url.substring("s3://".length()));
    }

    /** They also hide what the account has set for other servers. */
    @Override
    public Map<String, String> variables() {
        return variables(endpoint, key, secret, directory.resolve("nothing").toString());
    }

    static Map<String, String> variables(String endpoint, String key, String secret, String nothing) {
        return Map.of(
                "AWS_ENDPOINT_URL", endpoint,
                "AWS_ENDPOINT_URL_S3", endpoint,
                "AWS_ACCESS_KEY_ID", key,
                "AWS_SECRET_ACCESS_KEY", secret,
                "AWS_SESSION_TOKEN", "",
                "AWS_REGION", "us-east-1",
                "AWS_PROFILE", "default",
                "AWS_CONFIG_FILE", nothing,
                "AWS_SHARED_CREDENTIALS_FILE", nothing,
                "AWS_EC2_METADATA_DISABLED", "true");
    }

    @Override
    List<String> program() {
        return List.of("org.gaul.s3proxy.Main", "--properties", "s3proxy.conf");
    }

    @Override
    boolean isReady() throws IOException {
        return request(endpoint).getResponseCode() > 0;
    }
}
