package io.akkord.stream.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import io.akkord.samples.sensors.Uplink;
import io.akkord.stream.connect.SourceRecord;
import io.akkord.stream.value.StreamException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What passes between the broker and the log. */
class MqttSessionTest extends MqttFixture {

    private static final byte[] SESSION_PRESENT = {0x20, 3, 1, 0, 0};

    @Test
    void aRecordHasItsTopicAndPropertiesAndARetainedMessageComesOnlyWhenItIsPublished() throws Exception {
        startBroker();
        try (Uplink uplink = new Uplink(broker)) {
            uplink.publish(List.of(Uplink.message("a/0", "old").retain(true).build()));
            Worker first = new Worker().batch();
            uplink.publish(List.of(
                    Uplink.message("a/ü", "new")
                            .retain(true)
                            .userProperties()
                            .add("unit", "°C")
                            .applyUserProperties()
                            .build(),
                    Uplink.message("a/2", "").qos(MqttQos.AT_MOST_ONCE).build(),
                    Uplink.message("a/2", "sure").qos(MqttQos.EXACTLY_ONCE).build()));
            first.readUpTo("sure");
            first.close();
        }
        Worker second = new Worker().batch();
        publish("last");

        assertThat(second.readUpTo("last")).containsExactly("new", "", "sure", "last");
        SourceRecord record = stream.records.get(0);
        assertThat(new String(record.key(), UTF_8)).isEqualTo("a/ü");
        assertThat(new String(record.header("unit").orElseThrow(), UTF_8)).isEqualTo("°C");
        assertThat(record.timestamp()).isPresent();
    }

    @Test
    void aBacklogComesOnceAndInOrderAlthoughASurveyIsDiscarded() throws Exception {
        readBacklog(6_000);
    }

    @Test
    @Tag("release")
    void aBacklogOfMoreMessagesThanThereArePacketIdsComesOnceAndInOrder() throws Exception {
        readBacklog(200_000);
    }

    @Test
    @Tag("release")
    void aWorkerThatStopsInTheMiddleOfALargeBacklogLeavesNothingToRepeat() throws Exception {
        int count = 100_000;
        queue(count);
        try (Worker first = new Worker()) {
            first.readUntil(() -> !stream.records.isEmpty());
        }

        assertThat(new Worker().readUpTo(Integer.toString(count - 1))).isEqualTo(numbers(count));
    }

    private void queue(int count) throws Exception {
        startBroker("max_queued_messages 0");
        new Worker().batch().close();
        publish("a/1", numbers(count));
    }

    private void readBacklog(int count) throws Exception {
        queue(count);
        Worker worker = new Worker();
        worker.call(() -> source.survey(stream));

        assertThat(worker.readUntil(() -> stream.records.size() >= count)).isEqualTo(numbers(count));
    }

    @Test
    void aBrokerThatIgnoresTheReceiveMaximumGetsEveryAcknowledgementOnOneConnection() throws Exception {
        int count = 200_000;
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            CompletableFuture<Integer> acknowledged =
                    CompletableFuture.supplyAsync(() -> sendAtOnce(server, count), task -> new Thread(task).start());
            workerOf(server).batch();

            assertThat(acknowledged.get()).isEqualTo(count);
        }
    }

    /** Sends the smallest messages there are on one connection, and counts the acknowledgements until it ends. */
    private static int sendAtOnce(ServerSocket server, int count) {
        ByteBuffer backlog = ByteBuffer.allocate(8 * count);
        for (int number = 0; number < count; number++) {
            backlog.put(new byte[] {0x32, 6, 0, 1, 'a'})
                    .putShort((short) (number % 65_535 + 1))
                    .put((byte) 0);
        }
        int acknowledged = 0;
        try (Socket client = server.accept()) {
            InputStream in = new BufferedInputStream(client.getInputStream());
            acceptSession(in, client);
            CompletableFuture<Void> sent = CompletableFuture.runAsync(
                    () -> {
                        try {
                            client.getOutputStream().write(backlog.array());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    task -> new Thread(task).start());
            int type;
            while (acknowledged < count && (type = in.read()) >= 0) {
                in.skipNBytes(in.read());
                acknowledged += type == 0x40 ? 1 : 0;
            }
            sent.join();
        } catch (IOException closed) {
            // The client has reset the connection.
        }
        return acknowledged;
    }

    private static void acceptSession(InputStream in, Socket client) throws IOException {
        in.skipNBytes(in.readNBytes(2)[1]);
        client.getOutputStream().write(SESSION_PRESENT);
    }

    private Worker workerOf(ServerSocket server) {
        String address = "127.0.0.1:" + server.getLocalPort();
        source = MqttTopics.of(address, "reader", directory.resolve("log").toString(), "a/#");
        return new Worker(List.of(directory.toString(), "mqtt:" + address));
    }

    @Test
    void aMessageThatCannotBeStoredIsNotAcknowledged() throws Exception {
        startBroker();
        Worker worker = new Worker().batch();
        List<Thread> threads = threads();
        var log = directory.resolve("log");
        Files.move(log, directory.resolve("away"));
        Files.writeString(log, "a file in place of the directory");
        publish("kept");
        for (Thread thread : threads) {
            thread.join();
        }
        Files.delete(log);
        Files.move(directory.resolve("away"), log);
        Files.delete(log.resolve("owner"));

        assertThat(worker.readUpTo("kept")).containsExactly("kept");
    }

    @Test
    void aPlannerThatMovesBetweenWorkersLeavesTheConnectionWhereItIs() throws Exception {
        startBroker();
        List<Worker> workers = List.of(new Worker().batch(), new Worker());
        List<Thread> threads = threads();
        for (int number = 0; number < 4; number++) {
            publish(Integer.toString(number));
            workers.get((number + 1) % 2).readUpTo(Integer.toString(number));
        }

        assertThat(stream.texts()).isEqualTo(numbers(4));
        assertThat(threads()).isSubsetOf(threads);
    }

    @Test
    void workersThatKeepTakingTheSessionFromEachOtherLoseNothing() throws Exception {
        startBroker("max_queued_messages 0");
        List<Worker> workers = List.of(new Worker().batch(), new Worker());
        Thread devices = new Thread(() -> publish("a/1", numbers(5_000)));
        devices.start();
        for (int turn = 1; turn < 8; turn++) {
            Files.deleteIfExists(directory.resolve("log/owner"));
            workers.get(turn % 2).batch();
        }
        devices.join();

        assertThat(workers.get(0).readUpTo("4999").stream().distinct().toList()).isEqualTo(numbers(5_000));
    }

    @Test
    void messagesThatMosquittoDropsFromAFullQueueAreReportedOnce() throws Exception {
        startBroker("max_queued_messages 5");
        new Worker().batch().close();
        publish("a/1", numbers(12));
        Worker worker = new Worker();
        assertThat(worker.readUpTo("4")).isEqualTo(numbers(5));
        publish("next");

        assertThatThrownBy(() -> worker.readUpTo("next"))
                .isInstanceOf(StreamException.class)
                .hasMessageContainingAll("skipped 7 packet ids", "max_queued_messages");
        stream.acceptsLosses = true;
        worker.readUpTo("next");
        stream.acceptsLosses = false;
        publish("last");
        assertThat(worker.readUpTo("last")).endsWith("4", "next", "last");
    }

    @Test
    void messagesThatMosquittoDropsAreReportedAlthoughAnAclHidesItsName() throws Exception {
        Path acl = Files.writeString(directory.resolve("acl"), "topic readwrite a/#\n");
        startBroker("max_queued_messages 5", "acl_file " + acl);
        new Worker().batch().close();
        publish("a/1", numbers(12));
        Worker worker = new Worker();
        worker.readUpTo("4");
        publish("next");

        assertThatThrownBy(() -> worker.readUpTo("next"))
                .isInstanceOf(StreamException.class)
                .hasMessageContainingAll("skipped 7 packet ids", "mosquitto=false");
    }

    @Test
    void aMessageArrivesWithItsUserPropertiesWhateverADeviceHasPutIntoTheOthers() throws Exception {
        byte[] userProperty = {0x26, 0, 1, 'k', 0, 1, 'v'};
        byte[] backlog = join(
                publishPacket(1, "a", "wildcard", join(new byte[] {0x0b, 1, 8, 0, 3, 'r', '/', '+'}, userProperty)),
                publishPacket(2, "a", "empty", new byte[] {8, 0, 0, 2, 0, 0, 0, 9, 9, 0, 1, 0}),
                publishPacket(3, "a", "format", new byte[] {1, 7, 3, 0, 1, (byte) 0xff}),
                publishPacket(4, "a", "plain", userProperty));
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> serve(server, backlog, () -> true)).start();

            assertThat(workerOf(server).readUpTo("plain")).containsExactly("wildcard", "empty", "format", "plain");
        }
        assertThat(stream.records).map(record -> record.headers().size()).containsExactly(1, 0, 0, 1);
    }

    @Test
    void aMessageThatTheClientCannotReadFailsTheStreamWithTheCause() throws Exception {
        byte[] backlog = join(publishPacket(1, "a/+", "bad", new byte[0]), publishPacket(2, "a", "next", new byte[0]));
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> serve(server, backlog, () -> true)).start();
            Worker worker = workerOf(server);

            assertThatThrownBy(() -> worker.readUpTo("next"))
                    .isInstanceOf(StreamException.class)
                    .hasMessageContainingAll("cannot read a packet", "malformed topic");
        }
    }

    @Test
    void connectionsThatKeepEndingWithoutAMessageAreAnOutageUntilOneArrives() throws Exception {
        AtomicBoolean isMended = new AtomicBoolean();
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> serve(server, publishPacket(1, "a", "at last", new byte[0]), isMended::get)).start();
            Worker worker = workerOf(server);
            assertThatThrownBy(() -> worker.readUpTo("at last")).hasMessageContaining("Every connection ends");
            assertThatThrownBy(worker::batch).isInstanceOf(IOException.class);

            isMended.set(true);
            while (stream.texts().isEmpty()) {
                var _ = catchThrowableOfType(IOException.class, worker::batch);
            }
        }
        assertThat(stream.texts()).containsExactly("at last");
    }

    /** Sends the backlog in one write with each acceptance, or else drops the connection once the client subscribes. */
    private static void serve(ServerSocket server, byte[] backlog, BooleanSupplier isWorking) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                InputStream in = client.getInputStream();
                in.skipNBytes(in.readNBytes(2)[1]);
                boolean works = isWorking.getAsBoolean();
                client.getOutputStream().write(works ? join(SESSION_PRESENT, backlog) : SESSION_PRESENT);
                in.readNBytes(works ? Integer.MAX_VALUE : 1);
            } catch (IOException closed) {
                // The client has reset the connection, or the test is over.
            }
        }
    }

    private static byte[] publishPacket(int id, String topic, String text, byte[] properties) {
        byte[] body = join(
                new byte[] {0, (byte) topic.length()},
                topic.getBytes(UTF_8),
                new byte[] {0, (byte) id, (byte) properties.length},
                properties,
                text.getBytes(UTF_8));
        return join(new byte[] {0x32, (byte) body.length}, body);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        List.of(parts).forEach(all::writeBytes);
        return all.toByteArray();
    }

    @Test
    void aBrokerThatIsAwayIsAnOutageAndItsLostSessionIsReportedByEveryWorker() throws Exception {
        startBroker();
        new Worker().batch().close();
        broker.close();
        assertThatThrownBy(new Worker()::batch).isInstanceOf(IOException.class);
        broker.restart();

        for (Worker worker : List.of(new Worker(), new Worker())) {
            assertThatThrownBy(() -> worker.readUpTo("nothing")).hasMessageContaining("does not have the session");
            worker.close();
        }
        publish("afterwards");
        stream.acceptsLosses = true;
        assertThat(new Worker().readUpTo("afterwards")).containsExactly("afterwards");
        assertThat(stream.losses).hasSize(1);
    }

    @Test
    void changedFiltersReplaceTheOldOnesAndKeepWhatWasQueued() throws Exception {
        startBroker();
        new Worker().batch().close();
        publish("queued");
        source = topics("b/+");
        Worker worker = new Worker().batch();
        publish("unwanted");
        publish("b/1", List.of("wanted"));

        assertThat(worker.readUpTo("wanted")).containsExactly("queued", "wanted");
    }

    @Test
    void theThreadsOfAConnectionEndWhenTheStreamNoLongerAsksForIt() throws Exception {
        startBroker();
        source = withSettings("idle.disconnect.seconds=1");
        Worker worker = new Worker().batch();
        List<Thread> threads = threads();
        assertThat(threads).isNotEmpty();
        for (Thread thread : threads) {
            thread.join();
        }
        publish("later");

        assertThat(worker.readUpTo("later")).containsExactly("later");
    }

    @Test
    void aSessionThatAnotherClientKeepsTakingOverFailsTheStream() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 0, InetAddress.getByName("127.0.0.1"))) {
            new Thread(() -> endEachConnectionAsTakenOver(server)).start();
            Worker worker = workerOf(server);

            assertThatThrownBy(() -> worker.readUntil(() -> false)).hasMessageContaining("its own client id");
        }
    }

    /** Mosquitto sends this reason code only in newer releases than Debian's. */
    private static void endEachConnectionAsTakenOver(ServerSocket server) {
        byte[] sessionTakenOver = {(byte) 0xe0, 2, (byte) 0x8e, 0};
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                InputStream in = client.getInputStream();
                acceptSession(in, client);
                in.readNBytes(1);
                client.getOutputStream().write(sessionTakenOver);
                in.readAllBytes();
            } catch (IOException closed) {
                // The client has reset the connection, or the test is over.
            }
        }
    }
}
