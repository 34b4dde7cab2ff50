package io.akkord.storage.internal.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Hadoop's name node and one data node, which check permissions and believe who a user says to be. */
public final class HdfsServer extends Server {
    private static final String OWNER = "akkord";

    private static @Nullable HdfsServer shared;

    private final int port = freePort();
    private final int webPort = freePort();

    private HdfsServer() throws IOException {
        super("org.apache.hadoop:hadoop-client-minicluster:3.5.0");
        StringBuilder site = new StringBuilder("<configuration>\n");
        for (String setting : settings()) {
            site.append("<property><name>%s</name><value>%s</value></property>\n"
                    .formatted((Object[]) setting.split("=", 2)));
        }
        Files.writeString(directory.resolve("core-site.xml"), site + "</configuration>");
        Files.writeString(directory.resolve("hdfs-site.xml"), site + "</configuration>");
    }

    /** The one cluster of this JVM, running, with its variables set as system properties; the first call takes 10 s. */
    public static synchronized HdfsServer shared() throws IOException {
        if (shared == null) {
            shared = new HdfsServer();
        }
        shared.launch();
        return shared;
    }

    /** Such as {@code hdfs://127.0.0.1:41234/name}. */
    @Override
    public String newFolder() throws IOException {
        String path = "/" + UUID.randomUUID();
        HttpURLConnection request = request(web() + "/webhdfs/v1" + path + "?op=MKDIRS&user.name=" + OWNER);
        request.setRequestMethod("PUT");
        request.getInputStream().close();
        return "hdfs://" + HOST + ":" + port + path;
    }

    @Override
    public Map<String, String> variables() {
        return Map.of("AKKORD_WEBHDFS_PORT", Integer.toString(webPort), "HADOOP_USER_NAME", OWNER);
    }

    @Override
    List<String> program() {
        return List.of(HdfsNodes.class.getName(), OWNER);
    }

    @Override
    boolean isReady() throws IOException {
        try (InputStream in = request(web() + "/jmx?qry=Hadoop:service=NameNode,name=FSNamesystemState")
                .getInputStream()) {
            String state = new String(in.readAllBytes(), UTF_8).replace(" ", "");
            return state.contains("\"NumLiveDataNodes\":1") && state.contains("\"FSState\":\"Operational\"");
        }
    }

    private String web() {
        return "http://" + HOST + ":" + webPort;
    }

    private List<String> settings() throws IOException {
        return List.of(
                "fs.defaultFS=hdfs://" + HOST + ":" + port,
                "hadoop.tmp.dir=" + directory.resolve("data"),
                "dfs.namenode.http-address=" + HOST + ":" + webPort,
                "dfs.datanode.hostname=" + HOST,
                "dfs.datanode.address=" + HOST + ":" + freePort(),
                "dfs.datanode.http.address=" + HOST + ":" + freePort(),
                "dfs.datanode.ipc.address=" + HOST + ":0",
                "dfs.replication=1",
                "dfs.blocksize=4m",
                "dfs.heartbeat.interval=1s",
                "dfs.namenode.safemode.extension=0",
                "dfs.namenode.redundancy.considerLoad=false",
                "dfs.client.block.write.locateFollowingBlock.initial.delay.ms=20");
    }
}
