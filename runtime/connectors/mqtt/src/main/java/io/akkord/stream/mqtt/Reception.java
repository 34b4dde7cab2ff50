package io.akkord.stream.mqtt;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.internal.client.Clients;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a worker keeps for a log between surveys. Only a survey opens a connection, and a lost connection is not opened
 * again by itself, so a worker that the stream has left never competes for the session. For one thread at a time.
 */
final class Reception implements AutoCloseable {

    record Purpose(String log) {}

    /** A single takeover proves nothing, because another worker may be killed between its connection and its announcement. */
    private static final int MOST_TAKEOVERS = 3;

    /** After this many connections in a row have ended without a message, the source counts as unavailable. */
    private static final int MAX_FAILURES = 3;

    /** An outage is not thrown within the pool, which would close the connection that may end it. */
    private record Outcome(LogSurvey.Tail tail, Optional<String> outage) {}

    private @Nullable Recorder recorder;
    private int takeovers;
    private int failures;
    private String lastFailure = "";

    /** Makes sure that some worker receives the messages, and returns how far it has come. */
    static LogSurvey.Tail poll(MqttTopics source, LogSurvey stored) throws IOException {
        List<String> allowed = WorkerEnvironment.current().allowedFiles();
        if (!allowed.contains("*") && !allowed.contains("mqtt:" + source.broker())) {
            throw new StreamException(
                    "mqtt:" + source.broker() + " is not allowed; add that to akkord.files.allow on the workers");
        }
        try {
            Outcome outcome = Clients.<Reception, Outcome, InterruptedException>use(
                    new Purpose(source.log()),
                    Reception::new,
                    reception -> new Outcome(reception.tail(source, stored), reception.outage()));
            if (outcome.outage().isPresent()) {
                throw new IOException(outcome.outage().get());
            }
            return outcome.tail();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + source.label());
        }
    }

    private LogSurvey.Tail tail(MqttTopics source, LogSurvey stored) throws IOException, InterruptedException {
        boolean isFinal = stored.survey().isFinal();
        Recorder own = recorder;
        if (own == null || !own.serves(source)) {
            close();
            if (own != null) {
                countTakeover(source, own);
                countFailure(own);
            }
            // Only the connected worker can tell that the broker has nothing more.
            Optional<Owner> other = Owner.read(stored.log()).filter(owner -> !isFinal && owner.serves(source));
            if (other.isPresent()) {
                return other.get().tail();
            }
            own = Recorder.start(source, stored);
            recorder = own;
        }
        return own.poll(isFinal);
    }

    private Optional<String> outage() {
        return failures >= MAX_FAILURES && recorder != null && !recorder.hasWorked()
                ? Optional.of("Every connection ends before a message is stored. " + lastFailure)
                : Optional.empty();
    }

    private void countFailure(Recorder ended) throws IOException {
        Optional<Exception> failure = ended.fruitlessEnd();
        failures = failure.isPresent() ? failures + 1 : 0;
        lastFailure = failure.map(Exception::getMessage).orElse("");
    }

    private void countTakeover(MqttTopics source, Recorder ended) throws IOException {
        takeovers = ended.isTakenOverByStranger() ? takeovers + 1 : 0;
        if (takeovers >= MOST_TAKEOVERS) {
            takeovers = 0;
            throw new StreamException(
                    "another client keeps taking over the session of " + source.label()
                            + ", so each of them has got only some of the messages; give each stream its own client id, and start it again");
        }
    }

    @Override
    public void close() {
        if (recorder != null) {
            recorder.close();
            recorder = null;
        }
    }
}
