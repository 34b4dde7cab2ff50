package io.akkord.stream.mqtt;

import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Moves the messages of one connection into the log, in a thread of its own, and acknowledges them when they are there. It
 * ends when the connection or the log fails, when another worker takes over, or when the stream no longer asks for it.
 * One further thread at a time may use it.
 */
final class Recorder implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofSeconds(2);
    private static final Duration LONGEST_CLOSE = Duration.ofSeconds(10);

    /** A connection without messages counts as working once it has outlived the time limits of the keep-alive. */
    private static final Duration PROBATION = Duration.ofMinutes(1);

    private final String token = UUID.randomUUID().toString();
    private final MqttTopics source;
    private final MessageLog log;
    private final Connection connection;
    private final Arrivals arrivals;
    private final LogWriter writer;
    private final String logId;
    private final Thread thread = new Thread(this::run, "akkord-mqtt-log");
    private final long startNanos = System.nanoTime();
    private volatile long end;
    private volatile long askedNanos = startNanos;
    private volatile boolean hasLasted;
    private boolean isEnding;
    private long finalNanos;
    private @Nullable Owner announced;

    private Recorder(MqttTopics source, MessageLog log, Connection connection, LogWriter writer) {
        this.source = source;
        this.log = log;
        this.connection = connection;
        this.arrivals = connection.arrivals();
        this.writer = writer;
        this.end = writer.end();
        this.logId = writer.session().logId();
    }

    static Recorder start(MqttTopics source, LogSurvey stored) throws IOException, InterruptedException {
        ClientSettings settings = ClientSettings.of(source);
        stored.requireKnown(
                stored.log().newest().map(newest -> newest.session().logId()).orElse(""));
        Connection connection = new Connection(source, settings);
        boolean isStarted = false;
        try {
            LogWriter writer = LogWriter.claim(source, stored, connection.awaitSession());
            connection.subscribe(writer.session());
            Recorder recorder = new Recorder(source, stored.log(), connection, writer);
            recorder.announce();
            recorder.thread.setDaemon(true);
            recorder.thread.start();
            isStarted = true;
            return recorder;
        } finally {
            if (!isStarted) {
                connection.close();
            }
        }
    }

    /** One that the broker has refused still serves, so that the next poll reports why. */
    boolean serves(MqttTopics wanted) {
        return source.equals(wanted) && (!arrivals.isClosed() || connection.failure() instanceof StreamException);
    }

    /** Whether a client has taken the session without announcing itself in the log, as a worker of this stream would. */
    boolean isTakenOverByStranger() throws IOException {
        return connection.isTakenOver() && isLastOwner();
    }

    private boolean isLastOwner() throws IOException {
        return Owner.read(log).filter(owner -> owner.token().equals(token)).isPresent();
    }

    boolean hasWorked() {
        return hasLasted || arrivals.hasStored();
    }

    /** Returns why it has ended without having worked, unless another worker has replaced it. */
    Optional<Exception> fruitlessEnd() throws IOException {
        return hasWorked() || !isLastOwner() ? Optional.empty() : Optional.ofNullable(connection.failure());
    }

    /** Makes what has arrived durable, unless that takes long, and keeps the connection open. */
    LogSurvey.Tail poll(boolean isFinal) throws InterruptedException {
        boolean isComplete = arrivals.flush(PATIENCE);
        askedNanos = System.nanoTime();
        if (isFinal) {
            finalNanos = isEnding ? finalNanos : askedNanos;
            isComplete = arrivals.awaitSilence(finalNanos, PATIENCE);
        }
        isEnding = isFinal;
        if (connection.failure() instanceof StreamException refusal) {
            throw refusal;
        }
        if (arrivals.isUnanswered()) {
            connection.fail(new IOException("The broker does not answer the subscription of " + source.label()));
        }
        // The order matters: the end must include all that was stored when the backlog was judged.
        boolean isBehind = !isComplete || !arrivals.hasCaughtUp();
        return new LogSurvey.Tail(logId, end, isBehind);
    }

    private void run() {
        try {
            boolean isOwner = true;
            while (isOwner && !arrivals.isClosed() && isAskedFor()) {
                announce();
                isOwner = store(arrivals.take());
                hasLasted = System.nanoTime() - startNanos >= PROBATION.toNanos();
            }
            arrivals.close();
            if (isOwner) {
                store(arrivals.take());
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            connection.fail(new IOException(
                    "A worker cannot write to " + log.label() + ", and leaves the messages at the broker: " + e));
        } finally {
            arrivals.close();
            if (connection.failure() instanceof IOException lost) {
                StreamLog.warn(String.valueOf(lost.getMessage()));
            }
            connection.close();
            leave();
        }
    }

    private boolean isAskedFor() {
        return System.nanoTime() - askedNanos < connection.settings().idleTime().toNanos();
    }

    /** Returns false if another worker has taken the log over. */
    private boolean store(List<Message> messages) throws IOException {
        BrokerKind told = connection.broker();
        List<String> filters = connection.filters();
        LogSegment.Session known = writer.session();
        if (messages.isEmpty() && told.orElse(known.broker()) == known.broker() && filters.equals(known.filters())) {
            return true;
        }
        if (!writer.append(messages, filters, told)) {
            return false;
        }
        end = writer.end();
        messages.forEach(message -> message.acknowledgement().run());
        arrivals.stored(messages.size());
        return true;
    }

    private void announce() throws IOException {
        long now = System.currentTimeMillis();
        boolean isBehind = !arrivals.hasCaughtUp();
        Owner last = announced;
        if (last == null
                || last.tail().isBehind() != isBehind
                || Math.abs(now - last.millis()) >= Owner.RENEWAL.toMillis()) {
            Owner note = new Owner(token, Owner.subscriptionOf(source), now, new LogSurvey.Tail(logId, end, isBehind));
            note.write(log);
            announced = note;
        }
    }

    private void leave() {
        try {
            Owner owner = Owner.read(log).orElse(null);
            if (owner != null && owner.token().equals(token)) {
                new Owner(token, owner.subscription(), 0, owner.tail()).write(log);
            }
        } catch (IOException | RuntimeException e) {
            StreamLog.warn("The next worker waits a few seconds before it takes over " + log.label() + ": " + e);
        }
    }

    /** Stores and acknowledges what has arrived, so that nothing is repeated, and disconnects. */
    @Override
    public void close() {
        arrivals.close();
        try {
            thread.join(LONGEST_CLOSE.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
