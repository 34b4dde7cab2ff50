package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.Session;
import io.akkord.bag.Bags;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.stream.Windows;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StreamSweepsTest {
    private static final String PURCHASES =
            """
            {"customer": "ada", "time": "2000-03-01T09:00:10Z", "cents": 250}
            {"customer": "bob", "time": "2000-03-01T09:00:20Z", "cents": 400}
            {"customer": "ada", "time": "2000-03-01T09:01:05Z", "cents": 100}
            {"customer": "ada", "time": "2000-03-01T09:00:58Z", "cents": 600}
            {"customer": "ada", "time": "2000-03-01T09:01:30Z", "cents": 50}
            {"customer": "bob", "time": "2000-03-01T09:00:40Z", "cents": 999}
            """;

    record Purchase(String customer, Instant time, long cents) {}

    record Total(Instant minute, String customer, long cents) {}

    /** A file of payments, and two services that ignore a batch whose token they know. */
    static final class Payments implements AutoCloseable {

        final Disk disk = new Disk().with("in/payments.txt", "10\n60\n90\n");
        final Map<String, List<Integer>> approved = new HashMap<>();
        final Map<String, List<Integer>> reviewed = new HashMap<>();
        int limit = 50;

        Payments() throws IOException {}

        boolean approve(String token, List<Integer> batch) {
            return approved.putIfAbsent(token, batch) == null;
        }

        boolean review(String token, List<Integer> batch) {
            return reviewed.putIfAbsent(token, batch) == null;
        }

        @Override
        public void close() {
            disk.close();
        }
    }

    @Test
    void theTutorialCountsEachPurchaseOnce() {
        KnownFaults.assertExactlyFoundBy(
                "streams tutorial",
                Sweep.of(
                                () -> new Disk().with("in/sample.jsonl", PURCHASES),
                                StreamSweepsTest::addUp,
                                (session, disk) -> {
                                    // Starting a stream again continues it after a cancellation or a failure.
                                    StreamStatus status = addUp(session, disk);
                                    Instant nine = Instant.parse("2000-03-01T09:00:00Z");
                                    assertThat(Bags.in(session)
                                                    .jsonLines(disk.at("out"), Total.class)
                                                    .toList())
                                            .containsExactlyInAnyOrder(
                                                    new Total(nine, "ada", 850),
                                                    new Total(nine, "bob", 400),
                                                    new Total(nine.plusSeconds(60), "ada", 150));
                                    assertThat(status.read()).as("records read").isEqualTo(6);
                                    assertThat(status.late()).as("late records").isEqualTo(1);
                                })
                        .withMaxRuns(15));
    }

    private static StreamStatus addUp(Session session, Disk disk) {
        return Streams.in(session)
                .json(Folder.of(disk.at("in")), Purchase.class, Purchase::time)
                .keyBy(Purchase::customer)
                .reduce(Windows.tumbling(Duration.ofMinutes(1)), Purchase::cents, Long::sum)
                .map(window -> new Total(window.start(), window.key(), window.value()))
                .start(
                        "file-totals",
                        JsonFiles.in(disk.at("out")),
                        StreamOptions.DEFAULT
                                .withMaxOutOfOrderness(Duration.ofSeconds(10))
                                .untilEnd())
                .await();
    }

    @Test
    void everyPaymentReachesExactlyOneOfTwoSinks() {
        KnownFaults.assertExactlyFoundBy(
                "two sinks",
                Sweep.of(Payments::new, StreamSweepsTest::route, (session, payments) -> {
                            route(session, payments);
                            List<Integer> arrived = Stream.of(payments.approved, payments.reviewed)
                                    .flatMap(sink -> sink.values().stream())
                                    .flatMap(List::stream)
                                    .toList();
                            assertThat(arrived).as("the payments in both sinks").containsExactlyInAnyOrder(10, 60, 90);
                        })
                        .withDeploy((session, payments) -> {
                            payments.limit = 80;
                            route(session, payments);
                        })
                        .withMaxRuns(20));
    }

    private static void route(Session session, Payments payments) {

        int limit = payments.limit;
        RecordStream<Integer> all =
                Streams.in(session).text(Folder.of(payments.disk.at("in"))).map(line -> Integer.parseInt(line));
        all.filter(cents -> cents < limit)
                .start(
                        "route",
                        Sink.calling(payments::approve),
                        StreamOptions.DEFAULT
                                .withSink("review", all.filter(cents -> cents >= limit), Sink.calling(payments::review))
                                .untilEnd())
                .await();
    }
}
