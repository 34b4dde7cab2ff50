package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.Bags;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import io.akkord.stream.Windows;
import io.akkord.stream.connect.BatchingSink;
import io.akkord.stream.connect.RejectedRecordsException;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.table.DeltaSink;
import io.akkord.stream.value.SetAside;
import io.akkord.table.Tables;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StreamSweepsTest {
    private static final String PURCHASES = """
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
        Sweeps.verify(Sweep.of(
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
                                            new Total(nine, "bob", 1399),
                                            new Total(nine.plusSeconds(60), "ada", 150));
                            assertThat(status.read()).as("records read").isEqualTo(6);
                            assertThat(status.late()).as("late records").isZero();
                        })
                .withMaxRuns(15));
    }

    private static StreamStatus addUp(Session session, Disk disk) {
        return Streams.in(session)
                .json(Folder.of(disk.at("in")), Purchase.class, Purchase::time)
                .keyBy(Purchase::customer)
                .reduce(Windows.tumbling(Duration.ofMinutes(1)), Purchase::cents, Long::sum)
                .map(window -> new Total(window.start(), window.key(), window.value()))
                .start("file-totals", JsonFiles.in(disk.at("out")), StreamOptions.DEFAULT.untilEnd())
                .await();
    }

    @Test
    void everyPaymentReachesExactlyOneOfTwoSinks() {
        Sweeps.verify(Sweep.of(Payments::new, StreamSweepsTest::route, (session, payments) -> {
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

    /** @param place the number of its customer's payments so far, which shows that the state counts each one once */
    record Handled(int cents, String customer, int place, int version) {}

    /** A stream with a lookup table, state and timers, and three services that ignore a token which they know. */
    static final class Desk implements AutoCloseable {
        final Disk disk = new Disk().with("in/payments.txt", "10\n61\nnone\n13\n70\n91\n");
        final Map<String, List<?>> batches = new HashMap<>();
        int version = 1;

        Desk() throws IOException {}

        boolean accept(String token, List<Object> records) {
            return batches.putIfAbsent(token, records) == null;
        }

        /** Only the first version rejects a record, so a later attempt could not find the rejection out again. */
        boolean approve(String token, List<Handled> records) {
            int unlucky = records.stream().map(Handled::cents).toList().indexOf(13);
            if (unlucky >= 0 && version == 1 && !batches.containsKey(token)) {
                throw new RejectedRecordsException(Map.of(unlucky, new IllegalArgumentException("unlucky")));
            }
            return accept(token, List.copyOf(records));
        }

        <T> List<T> all(Class<T> type) {
            return batches.values().stream()
                    .flatMap(List::stream)
                    .filter(type::isInstance)
                    .map(type::cast)
                    .toList();
        }

        @Override
        public void close() {
            disk.close();
        }
    }

    @Test
    void eachRecordIsHandledByOneVersionAndArrivesOnceThroughTimersALookupTableAndRejections() {
        Sweeps.verify(Sweep.of(Desk::new, StreamSweepsTest::handle, (session, desk) -> {
                    StreamStatus status = handle(session, desk);
                    List<Handled> handled = desk.all(Handled.class);
                    List<String> dead = desk.all(SetAside.class).stream()
                            .map(SetAside::text)
                            .toList();

                    assertThat(Stream.concat(
                                    handled.stream()
                                            .map(each -> each.cents() + " " + each.customer() + " " + each.place()),
                                    dead.stream().map(text -> text.contains("cents=13") ? "13 odd 2" : text)))
                            .containsExactlyInAnyOrder(
                                    "10 even 1", "61 odd 1", "none", "13 odd 2", "70 even 2", "91 odd 3");
                    assertThat(List.of(status.read(), status.written(), status.poison()))
                            .containsExactly(6L, (long) handled.size(), (long) dead.size());
                })
                .withDeploy((session, desk) -> {
                    desk.version = 2;
                    handle(session, desk);
                })
                .withMaxRuns(30));
    }

    private static StreamStatus handle(Session session, Desk desk) {
        int version = desk.version;
        int limit = version == 1 ? 50 : 80;
        session.publish("customers", Task.literal(Map.of(0, "even", 1, "odd")));
        RecordStream<Handled> all = Streams.in(session)
                .json(Folder.of(desk.disk.at("in")).withBatchBytes(8), Integer.class, cents -> Instant.EPOCH)
                .<String>lookUp("customers", cents -> cents % 2)
                .keyBy(payment -> payment.second().orElseThrow())
                .process(
                        (payment, context) -> {
                            int place =
                                    context.<Integer>valueState("count").get().orElse(0) + 1;
                            context.valueState("count").set(place);
                            context.listState("waiting")
                                    .add(new Handled(payment.first(), context.key(), place, version));
                            if (place == 2) {
                                context.setTimer(Instant.EPOCH.plusSeconds(60));
                            } else {
                                context.setProcessingTimeTimer(context.processingTime());
                            }
                        },
                        (time, context) -> {
                            context.<Handled>listState("waiting").get().forEach(context::emit);
                            context.listState("waiting").clear();
                        });
        return all.filter(payment -> payment.cents() < limit)
                .start(
                        "desk",
                        Sink.calling(desk::approve),
                        StreamOptions.DEFAULT
                                .withSink(
                                        "review",
                                        all.filter(payment -> payment.cents() >= limit),
                                        BatchingSink.calling(1, desk::accept))
                                .skippingPoison()
                                .withDeadLetterSink(Sink.calling(desk::accept))
                                .untilEnd())
                .await();
    }

    @Test
    void eachWholeFileArrivesOnce() {
        Sweeps.verify(Sweep.of(
                        () -> new Disk()
                                .with("in/a.jpg", "1\n2")
                                .with("in/b.jpg", "")
                                .with("in/c.jpg", "3"),
                        StreamSweepsTest::measure,
                        (session, disk) -> {
                            measure(session, disk);

                            assertThat(Bags.in(session).lines(disk.at("out")).toList())
                                    .containsExactlyInAnyOrder("3", "0", "1");
                        })
                .withMaxRuns(8));
    }

    private static void measure(Session session, Disk disk) {
        Streams.in(session)
                .files(Folder.of(disk.at("in")).wholeFiles().withBatchBytes(16 << 10))
                .map(file -> file.bytes().length)
                .start("sizes", JsonFiles.in(disk.at("out")), StreamOptions.DEFAULT.untilEnd())
                .await();
    }

    @Test
    void aDeltaTableGetsEachPurchaseOnce() {
        Sweeps.verify(Sweep.of(
                        () -> new Disk().with("in/sample.jsonl", PURCHASES),
                        StreamSweepsTest::archive,
                        (session, disk) -> {
                            archive(session, disk);

                            assertThat(Tables.in(session).delta(disk.at("lake")).toList(Purchase.class))
                                    .extracting(Purchase::cents)
                                    .containsExactlyInAnyOrder(250L, 400L, 100L, 600L, 50L, 999L);
                        })
                .withMaxRuns(10));
    }

    private static void archive(Session session, Disk disk) {
        Streams.in(session)
                .json(Folder.of(disk.at("in")).withBatchBytes(200), Purchase.class, Purchase::time)
                .start("archive", DeltaSink.in(disk.at("lake"), Purchase.class), StreamOptions.DEFAULT.untilEnd())
                .await();
    }
}
