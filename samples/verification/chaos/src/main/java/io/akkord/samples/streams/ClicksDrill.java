package io.akkord.samples.streams;

import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.clicks.Click;
import io.akkord.samples.clicks.ClickMaker;
import io.akkord.samples.clicks.Clicks;
import io.akkord.samples.clicks.Kafka;
import io.akkord.samples.support.Place;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.value.Window;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Clicks come while processes are killed; then the stream is drained, and the same program is run over the same clicks in files. For one thread. */
final class ClicksDrill {

    private static final String NAME = "clicks";
    private static final String SUMS = "sums";
    private static final int PARTITIONS = 2;
    private static final int WORKERS = 2;

    /** A broker that starts may serve one partition before another, which is not to be taken for idle. */
    private static final StreamOptions OPTIONS = StreamOptions.DEFAULT
            .withMaxOutOfOrderness(ClickMaker.DISORDER)
            .withIdleness(Duration.ofHours(1))
            .droppingLate()
            .usingWatermarks();

    /**
     * @param wrong windows in the sink that are missing, there twice, or not what the clicks add up to
     * @param graphsKept the most that the cluster had behind a kill
     */
    record Outcome(
            long clicks,
            long windows,
            long wrong,
            long late,
            boolean filesAreEqual,
            long recordedAtKills,
            long recordedRunAgain,
            int graphsKept) {

        boolean isRight() {
            return wrong == 0 && late == 0 && filesAreEqual && recordedRunAgain == 0;
        }
    }

    private final Path directory;
    private final Optional<Kafka> kafka;
    private final Consumer<String> listener;
    private final StreamWitness witness;
    private final Path files;
    private int graphsKept;

    ClicksDrill(Path directory, Optional<Kafka> kafka, Consumer<String> listener) throws IOException {
        this.directory = directory.toAbsolutePath();
        this.kafka = kafka;
        this.listener = listener;
        this.witness = new StreamWitness(this.directory.resolve("witness"));
        this.files = Files.createDirectory(this.directory.resolve(NAME));
    }

    Outcome run(Duration length, int kills, int perSecond) throws Exception {
        if (kafka.isPresent()) {
            kafka.get().create(ClickFeed.TOPIC, PARTITIONS);
            kafka.get().create(SUMS, PARTITIONS);
            kafka.get().sendAborted(ClickFeed.TOPIC, new Click("aborted", Instant.now(), 1).json());
        }
        try (ProcessCluster cluster = ProcessCluster.start(plan());
                ClickFeed feed = new ClickFeed(files, kafka, PARTITIONS, perSecond)) {
            listener.accept("watch it: akkord list --cluster " + cluster.address());
            Instant begin = Instant.now();
            try (Session session = cluster.connect()) {
                start(session, OPTIONS).awaitRound();
            }
            for (int kill = 0; kill < kills; kill++) {
                waitUntil(begin.plus(length.multipliedBy(kill + 1).dividedBy(kills + 1)));
                awaitProgress(cluster, kill(kill, cluster));
            }
            waitUntil(begin.plus(length));
            try (Session session = cluster.connect()) {
                addPartition(session, feed);
                return drain(session, feed);
            }
        }
    }

    private ProcessCluster.Plan plan() {
        return ProcessCluster.Plan.of(directory, WORKERS)
                .withAllow("io.akkord.stream.**", Place.ALLOWED)
                .withSetting("akkord.files.allow=\"" + directory
                        + kafka.map(broker -> ",kafka:" + broker.servers()).orElse("") + "\"");
    }

    private StreamHandle start(Session session, StreamOptions options) {
        Source clicks = kafka.<Source>map(broker -> Topic.of(broker.servers(), ClickFeed.TOPIC))
                .orElse(Folder.of(files.toString()));
        Sink<? super Window<String, Long>> sums = kafka.isPresent()
                ? Topic.of(kafka.get().servers(), SUMS).<Window<String, Long>>json(Window::key)
                : JsonFiles.in(directory.resolve(SUMS).toString());
        return Clicks.sums(session, witness.watch(clicks), ClickMaker.WINDOW).start(NAME, witness.watch(sums), options);
    }

    private static void waitUntil(Instant time) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(Duration.between(Instant.now(), time).toMillis());
    }

    /** Says whom. */
    private String kill(int number, ProcessCluster cluster) throws IOException {
        int kind = number % (kafka.isPresent() ? 4 : 3);
        if (kind == 0) {
            kafka.ifPresent(broker -> broker.server().kill());
            cluster.killAll();
            witness.readJournal(directory.resolve("journal"));
            restartBroker();
            cluster.startAgain();
            return "every process";
        }
        if (kind == 1) {
            cluster.relaunchWorker(number / 2 % WORKERS);
            return "a worker";
        }
        if (kind == 2) {
            cluster.coordinator().kill();
            witness.readJournal(directory.resolve("journal"));
            cluster.restartCoordinator();
            return "the coordinator";
        }
        kafka.orElseThrow().server().kill();
        restartBroker();
        return "the broker";
    }

    private void restartBroker() throws IOException {
        if (kafka.isPresent()) {
            kafka.get().server().restart();
        }
    }

    private void awaitProgress(ProcessCluster cluster, String killed) {
        try (Session session = cluster.connect()) {
            StreamStatus status = Streams.in(session).attach(NAME).awaitRound();
            graphsKept = Math.max(graphsKept, Results.await(session.graphs()).size());
            listener.accept(String.format(
                    Locale.ROOT,
                    "killed %s; it goes on: %,d read, %,d written",
                    killed,
                    status.read(),
                    status.written()));
        }
    }

    /** While the stream stands: a new partition holds no window open before it is seen. */
    private void addPartition(Session session, ClickFeed feed) throws Exception {
        Streams.in(session).attach(NAME).pause();
        if (kafka.isPresent()) {
            kafka.get().addPartition(ClickFeed.TOPIC);
        }
        feed.usePartitions(PARTITIONS + 1);
        start(session, OPTIONS).awaitRound();
    }

    private Outcome drain(Session session, ClickFeed feed) throws Exception {
        long clicks = feed.finish();
        StreamStatus end = start(session, OPTIONS.untilEnd()).await();
        List<String> windows = kafka.isPresent() ? kafka.get().values(SUMS) : lines(session, SUMS);
        Clicks.sums(session, Folder.of(files.toString()), ClickMaker.WINDOW)
                .start("of-files", JsonFiles.in(directory.resolve("of-files").toString()), OPTIONS.untilEnd())
                .await();
        boolean filesAreEqual = windows.stream()
                .sorted()
                .toList()
                .equals(lines(session, "of-files").stream().sorted().toList());
        return new Outcome(
                clicks,
                windows.size(),
                feed.wrongIn(windows),
                end.late(),
                filesAreEqual,
                witness.recordedAtKills(),
                witness.recordedRunAgain(),
                graphsKept);
    }

    private List<String> lines(Session session, String folder) {
        return Bags.in(session).lines(directory.resolve(folder).toString()).toList();
    }
}
