package io.akkord.samples.clicks;

import io.akkord.api.Session;
import io.akkord.stream.RecordStream;
import io.akkord.stream.Streams;
import io.akkord.stream.Windows;
import io.akkord.stream.connect.Source;
import io.akkord.stream.value.Window;
import java.time.Duration;

/** What each user has spent in each window. The program is the same for a topic and for files. */
public final class Clicks {

    private Clicks() {}

    public static RecordStream<Click> of(Session session, Source source) {
        return Streams.in(session).json(source, Click.class, Click::time);
    }

    public static RecordStream<Window<String, Long>> sums(Session session, Source source, Duration window) {
        return of(session, source).keyBy(Click::user).reduce(Windows.tumbling(window), Click::cents, Long::sum);
    }
}
