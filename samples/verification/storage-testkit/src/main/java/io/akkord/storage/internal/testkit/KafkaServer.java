package io.akkord.storage.internal.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A broker of Kafka that is its own controller. */
public final class KafkaServer extends ServerProcess {

    private static final String SETTINGS = "kafka.properties";

    private static @Nullable KafkaServer shared;

    private final int port = freePort();

    private KafkaServer() throws IOException {
        super("org.apache.kafka:kafka_2.13:4.4.0");
        String controller = HOST + ":" + freePort();
        Files.write(
                directory.resolve(SETTINGS),
                List.of(
                        "process.roles=broker,controller",
                        "node.id=1",
                        "controller.quorum.voters=1@" + controller,
                        "controller.listener.names=CONTROLLER",
                        "listeners=PLAINTEXT://" + servers() + ",CONTROLLER://" + controller,
                        "log.dirs=data",
                        "auto.create.topics.enable=false",
                        // Streams pass on the event times of tests, which are often older than any retention.
                        "log.retention.ms=-1",
                        "offsets.topic.replication.factor=1",
                        "offsets.topic.num.partitions=1",
                        "transaction.state.log.replication.factor=1",
                        "transaction.state.log.min.isr=1",
                        "transaction.state.log.num.partitions=1"));
    }

    /** The one broker of this JVM. Returns when it listens; clients wait for the rest of its start. */
    public static synchronized KafkaServer shared() throws IOException {
        if (shared == null) {
            shared = new KafkaServer();
        }
        shared.restart();
        return shared;
    }

    /** As {@code bootstrap.servers}. */
    public String servers() {
        return HOST + ":" + port;
    }

    @Override
    List<String> program() {
        return List.of(KafkaNode.class.getName(), SETTINGS);
    }

    @Override
    boolean isReady() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        }
    }
}
