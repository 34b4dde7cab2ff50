package io.akkord.storage.hadoop;

import io.akkord.storage.internal.hdfs.HdfsClient;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Retries;
import io.akkord.storage.internal.store.Variables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.hadoop.conf.Configuration;
import org.apache.hadoop.fs.FileSystem;
import org.apache.hadoop.hdfs.DistributedFileSystem;
import org.apache.hadoop.hdfs.HdfsConfiguration;
import org.apache.hadoop.security.UserGroupInformation;

/** Keeps one connection to each cluster for the life of the process. */
public final class HadoopClients implements HdfsClient.Provider {
    /** @param settings the folder of Hadoop's files, or empty */
    private record Cluster(String authority, String user, String settings, Duration timeout) {}

    private final Map<Cluster, DistributedFileSystem> connected = new HashMap<>();

    @Override
    public synchronized HdfsClient connect(Location location, Variables variables) throws IOException {
        Cluster cluster = new Cluster(
                location.authority(),
                variables.first("HADOOP_USER_NAME").orElse(System.getProperty("user.name")),
                variables.first("HADOOP_CONF_DIR").orElse(""),
                variables.timeout());
        DistributedFileSystem files = connected.get(cluster);
        if (files == null) {
            try {
                files = (DistributedFileSystem) open(cluster);
            } catch (InterruptedException e) {
                throw Retries.interrupted(location);
            } catch (IllegalArgumentException e) {
                throw new FileSystemException(location.toString(), null, "Hadoop cannot connect: " + e.getMessage());
            }
            connected.put(cluster, files);
        }
        return new HadoopClient(files);
    }

    private static FileSystem open(Cluster cluster) throws IOException, InterruptedException {
        Configuration settings = settings(cluster);
        UserGroupInformation.setConfiguration(settings);
        URI uri = URI.create("hdfs://" + cluster.authority());
        return UserGroupInformation.isSecurityEnabled()
                ? FileSystem.newInstance(uri, settings)
                : FileSystem.newInstance(uri, settings, cluster.user());
    }

    private static Configuration settings(Cluster cluster) throws IOException {
        if (!Files.isDirectory(Path.of(cluster.settings()))) {
            throw new IOException("HADOOP_CONF_DIR is '" + cluster.settings() + "', which is not a directory");
        }
        Configuration settings = new HdfsConfiguration();
        for (String name : List.of("core-site.xml", "hdfs-site.xml")) {
            Path file = Path.of(cluster.settings(), name);
            if (!cluster.settings().isEmpty() && Files.exists(file)) {
                settings.addResource(file.toUri().toURL());
            }
        }
        // By itself it would try to connect for a quarter of an hour, within each of our tries.
        settings.setInt("ipc.client.connect.max.retries", 0);
        settings.setInt("ipc.client.connect.max.retries.on.timeouts", 0);
        for (String limit :
                List.of("ipc.client.connect.timeout", "ipc.client.rpc-timeout.ms", "dfs.client.socket-timeout")) {
            settings.setLong(limit, cluster.timeout().toMillis());
        }
        return settings;
    }
}
