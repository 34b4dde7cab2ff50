package io.akkord.samples.bench.stream;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.samples.clicks.ClickMaker;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.Windows;
import io.akkord.stream.kafka.Topic;
import io.akkord.stream.value.Window;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** Akkord in this JVM, with its journal on the disk. */
record OwnStreams(Path directory) implements Contender {

    private static final int CHEAP_CENTS = 10;
    private static final StreamOptions OPTIONS = StreamOptions.DEFAULT
            .withMaxOutOfOrderness(ClickMaker.DISORDER)
            .droppingLate()
            .every(Duration.ofMillis(100));

    /** Its time is text, so that it is parsed in the same way as by the peers. */
    record Click(String user, String time, long cents) {}

    @Override
    public String name() {
        return "Akkord";
    }

    @Override
    public Running start(Job job, String servers, String from, String to) {
        Session session = Akkord.local(directory.resolve(to));
        RecordStream<Click> clicks =
                Streams.in(session).json(Topic.of(servers, from), Click.class, click -> Instant.parse(click.time()));
        StreamHandle stream = switch (job) {
            case SUMS ->
                clicks.keyBy(Click::user)
                        .reduce(Windows.tumbling(ClickMaker.WINDOW), Click::cents, Long::sum)
                        .start(to, Topic.of(servers, to).json(Window::key), OPTIONS);
            case CHEAP ->
                clicks.filter(click -> click.cents() < CHEAP_CENTS)
                        .start(to, Topic.of(servers, to).json(Click::user), OPTIONS);
        };
        return new Running() {
            @Override
            public void requireAlive() {
                stream.awaitRound();
            }

            @Override
            public void close() {
                stream.delete();
                session.close();
            }
        };
    }
}
