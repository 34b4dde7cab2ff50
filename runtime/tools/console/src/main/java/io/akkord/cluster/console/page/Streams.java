package io.akkord.cluster.console.page;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.http.server.Exchange;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Pushes answers as server-sent events, whenever they change. One thread asks a question, however many listen to it. Each listener has
 * a thread too, and is sent only the latest answer, so a slow one holds up nobody. Safe for use by several threads.
 */
final class Streams implements AutoCloseable {

    private static final int MOST_LISTENERS = 200;

    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(3);

    /** The pause is so many times as long as the last answer took. */
    private static final int THRIFT = 20;

    /** After so long a question is said to have no answer, and a listener is sent something, which shows whether it is there. */
    private static final Duration SILENCE = Duration.ofSeconds(8);

    /** A stream ends after this time. The page connects again, and so its token is checked again. */
    private static final Duration LIFETIME = Duration.ofMinutes(5);

    /** A question, and the shortest pause between two answers. Listeners to equal subjects share the answers. */
    record Subject(Function<Query, Json> question, Query query, Duration pause) {}

    private record Event(String text, CountDownLatch replaced) {}

    private final class Topic {
        final Subject subject;
        volatile Event latest = new Event("retry: 1000\n\n", new CountDownLatch(1));
        int listeners;

        Topic(Subject subject) {
            this.subject = subject;
        }

        void ask() {
            while (isWanted(this)) {
                long began = System.nanoTime();
                CompletableFuture<Boolean> answered = new CompletableFuture<>();
                Delays.orTimeout(answered, SILENCE.toMillis(), TimeUnit.MILLISECONDS)
                        .exceptionally(late -> {
                            publish(trouble(new ClusterUnavailableException("no coordinator answers")));
                            return false;
                        });
                String text = answer();
                answered.complete(true);
                publish(text);
                long pause = Math.max(subject.pause().toNanos(), THRIFT * (System.nanoTime() - began));
                LockSupport.parkNanos(Math.min(pause, LONGEST_PAUSE.toNanos()));
            }
        }

        String answer() {
            try {
                return "data: " + subject.question().apply(subject.query()) + "\n\n";
            } catch (RuntimeException e) {
                return trouble(e);
            }
        }

        synchronized void publish(String text) {
            Event before = latest;
            if (!text.equals(before.text())) {
                latest = new Event(text, new CountDownLatch(1));
                before.replaced().countDown();
            }
        }
    }

    private final Map<Subject, Topic> topics = new HashMap<>();
    private int listeners;
    private volatile boolean closed;

    /** Returns at once. */
    synchronized void add(Subject subject, Exchange exchange) {
        if (listeners == MOST_LISTENERS) {
            throw new ClusterUnavailableException(MOST_LISTENERS + " pages are open already; close some");
        }
        Topic topic = topics.computeIfAbsent(subject, first -> {
            Topic fresh = new Topic(subject);
            DaemonThreads.start("akkord-console", fresh::ask);
            return fresh;
        });
        listeners++;
        topic.listeners++;
        DaemonThreads.startVirtual("akkord-console", () -> serve(topic, exchange));
    }

    private void serve(Topic topic, Exchange exchange) {
        long began = System.nanoTime();
        try {
            exchange.stream(
                    "text/event-stream",
                    Stream.iterate(
                                    topic.latest,
                                    event -> !closed && System.nanoTime() - began < LIFETIME.toNanos(),
                                    event -> after(event, topic))
                            .map(Event::text)
                            .iterator());
        } catch (IOException gone) {
            // That is how a page ends its stream.
        } finally {
            leave(topic);
        }
    }

    private static Event after(Event sent, Topic topic) {
        try {
            return sent.replaced().await(SILENCE.toMillis(), TimeUnit.MILLISECONDS)
                    ? topic.latest
                    : new Event(":\n\n", sent.replaced());
        } catch (InterruptedException e) {
            throw new CancellationException("a console thread was interrupted unexpectedly");
        }
    }

    private static String trouble(RuntimeException thrown) {
        Refusal refusal = Refusal.of(thrown);
        return "event: trouble\ndata: "
                + Json.object().put("status", refusal.status()).put("message", refusal.message()) + "\n\n";
    }

    private synchronized void leave(Topic topic) {
        listeners--;
        topic.listeners--;
    }

    private synchronized boolean isWanted(Topic topic) {
        if (closed || topic.listeners == 0) {
            topics.remove(topic.subject);
            return false;
        }
        return true;
    }

    @Override
    public void close() {
        closed = true;
    }
}
