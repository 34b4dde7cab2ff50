package io.akkord.samples.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.storage.testkit.KafkaServer;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.stream.Windows;
import io.akkord.stream.connect.Source;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clicks from a real broker into sums in it, while every process is killed. {@code -Dkills=10} kills more often. */
public class StreamProcessesTest {

    private static final int KILLS = Integer.getInteger("kills", 3);
    private static final int CLICKS = 20_000;

    /** A new partition holds no window open, so what it brings has to be within the lateness. */
    private static final StreamOptions OPTIONS = StreamOptions.DEFAULT
            .withLateness(Duration.ofMillis(ClickTopic.DISORDER_MILLIS))
            .withIdleness(Duration.ofHours(1));

    public record Click(String user, Instant time, long cents) {}

    @TempDir
    Path directory;

    private static RecordStream<Window<String, Long>> sums(Session session, Source clicks) {
        return Streams.in(session)
                .json(clicks, Click.class, Click::time)
                .<String>keyBy(Click::user)
                .reduce(Windows.tumbling(Duration.ofMillis(ClickTopic.WINDOW_MILLIS)), Click::cents, Long::sum);
    }

    private static StreamHandle start(Session session, KafkaServer kafka, StreamOptions options) {
        return sums(session, Topic.of(kafka.servers(), ClickTopic.CLICKS).withBatchRecords(1_000))
                .start("sums", Topic.of(kafka.servers(), ClickTopic.SUMS).json(Window::key), options);
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void eachClickIsCountedOnceWhateverIsKilledAndFilesGiveTheSameWindows() throws Exception {
        KafkaServer kafka = KafkaServer.start();
        ProcessCluster.Plan plan = ProcessCluster.Plan.of(directory.resolve("cluster"), 2)
                .withAllow("io.akkord.stream.**", "io.akkord.samples.**")
                .withSetting("akkord.files.allow=\"kafka:" + kafka.servers() + "," + directory + "\"");
        try (ClickTopic topic = new ClickTopic(kafka.servers(), directory.resolve("clicks"));
                ProcessCluster cluster = ProcessCluster.start(plan)) {
            topic.add(CLICKS);
            try (Session session = cluster.connect()) {
                StreamHandle misspelt =
                        sums(session, Topic.of(kafka.servers(), "klicks")).start("misspelt", JsonFiles.in("none"));
                assertThatThrownBy(misspelt::await).hasMessageContaining("has no topic klicks");
                misspelt.delete();
                start(session, kafka, OPTIONS).awaitRound();
            }
            for (int kill = 0; kill < KILLS; kill++) {
                topic.add(CLICKS);
                kill(kill, cluster, kafka);
                try (Session session = cluster.connect()) {
                    Streams.in(session).attach("sums").awaitRound();
                }
            }
            try (Session session = cluster.connect()) {
                drainBehindAPause(session, kafka, topic);
                assertThat(topic.written()).isEqualTo(topic.expected());
                assertThat(Results.await(session.graphs())).hasSizeLessThan(6);
                assertThat(sumsOfFiles(session)).isEqualTo(topic.expected());
            }
        } finally {
            kafka.kill();
        }
    }

    private static void kill(int number, ProcessCluster cluster, KafkaServer kafka) throws IOException {
        switch (number % 3) {
            case 0 -> cluster.relaunchWorker(number % 2);
            case 1 -> {
                kafka.kill();
                kafka.restart();
            }
            default -> {
                cluster.killAll();
                cluster.startAgain();
            }
        }
    }

    private static void drainBehindAPause(Session session, KafkaServer kafka, ClickTopic topic) throws Exception {
        topic.add(CLICKS);
        StreamHandle stream = start(session, kafka, OPTIONS.every(Duration.ofMillis(100)));
        stream.pause();
        assertThat(stream.status().state()).isEqualTo(StreamStatus.State.PAUSED);
        topic.addPartition();
        topic.add(CLICKS);

        StreamStatus end = start(session, kafka, OPTIONS.untilEnd()).await();

        assertThat(List.of(end.read(), end.late(), end.lag())).containsExactly(topic.clicks(), 0L, 0L);
    }

    private List<String> sumsOfFiles(Session session) {
        String out = directory.resolve("sums").toString();
        sums(session, Folder.of(directory.resolve("clicks").toString()))
                .start("of-files", JsonFiles.in(out), OPTIONS.untilEnd())
                .await();
        return Bags.in(session).lines(out).toList().stream()
                .map(ClickTopic::line)
                .sorted()
                .toList();
    }
}
