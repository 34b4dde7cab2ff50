package io.akkord.stream.mqtt;

import io.akkord.storage.Storage;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.source.UntimedSurvey;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads the messages of an MQTT 5 broker as a stream source. One worker subscribes with QoS 1 in a persistent session,
 * stores the messages in a log, and acknowledges them once they are durable. The stream reads that log. A message
 * arrives twice if the connection ends after the message was received and before the broker has its acknowledgement.
 *
 * <p>The key of a record is the message's topic in UTF-8, its headers are the user properties, and its timestamp is the
 * time at which the worker received it. The workers must list {@code mqtt:HOST:PORT} and the log's directory in
 * {@code akkord.files.allow}. This class is thread-safe.
 *
 * <pre>{@code
 * MqttTopics sensors = MqttTopics.of("broker:1883", "akkord-sensors", "sensors-log", "sensors/+/reading");
 * Streams.in(akkord).text(sensors).start("readings", JsonFiles.in("readings"));
 * }</pre>
 *
 * @param broker the broker's address as {@code HOST:PORT}
 * @param clientId the name of the session at the broker
 * @param log the absolute path or URL of the directory that holds the received messages
 * @param filters the topic filters to subscribe to
 * @param settingsFile the path of a file with credentials and other settings on the workers, if any
 * @param retention the minimum time for which the log keeps a message
 */
public record MqttTopics(
        String broker,
        String clientId,
        String log,
        List<String> filters,
        Optional<String> settingsFile,
        Duration retention)
        implements Source {

    private static final Pattern BROKER = Pattern.compile("([\\w.-]+|\\[[0-9a-fA-F:.]+]):[1-9]\\d{0,4}");
    private static final Pattern FILTER = Pattern.compile("(([^/+#\\x00]*|\\+)/)*([^/+#\\x00]*|[+#])");
    private static final int HIGHEST_PORT = 65_535;

    /**
     * Creates a source, and checks its components.
     *
     * @throws IllegalArgumentException if the address or a filter is malformed, if there is no filter, if the client id
     *     is blank, or if the retention is negative
     */
    public MqttTopics {
        // The value is not shown, because a URL may contain a password.
        if (!BROKER.matcher(broker).matches() || portOf(broker) > HIGHEST_PORT) {
            throw new IllegalArgumentException("the address of an MQTT broker must be HOST:PORT, such as broker:1883;"
                    + " put credentials and tls=true into the file passed to withSettings");
        }
        if (clientId.isBlank()) {
            throw new IllegalArgumentException("the MQTT client id is blank; choose one that no other client uses");
        }
        filters = filters.stream().distinct().sorted().toList();
        if (filters.isEmpty()
                || !filters.stream()
                        .allMatch(
                                each -> !each.isEmpty() && FILTER.matcher(each).matches())) {
            throw new IllegalArgumentException(
                    "the MQTT topic filters " + filters + " are not valid; give at least one,"
                            + " in which + stands for a whole level and # for the last levels");
        }
        if (retention.isNegative()) {
            throw new IllegalArgumentException("the retention must not be negative, but is " + retention);
        }
    }

    /**
     * Returns a source for the messages that match any of the filters. It connects without credentials and TLS, and
     * retains messages for one day. Retained messages that were published before the subscription are not read.
     *
     * @param broker the broker's address as {@code HOST:PORT}
     * @param clientId a permanent name that no other client or stream uses at this broker
     * @param log a directory or bucket URL that all workers share, and that no other stream uses
     * @param filters topic filters, such as {@code sensors/+/reading} or {@code sensors/#}
     * @throws IllegalArgumentException if the address, the client id or a filter is malformed, or there is no filter
     */
    public static MqttTopics of(String broker, String clientId, String log, String... filters) {
        return new MqttTopics(
                broker, clientId, Storage.absolute(log), List.of(filters), Optional.empty(), Duration.ofDays(1));
    }

    /**
     * Returns a copy that reads its credentials and TLS settings from a properties file whenever a worker connects. Only
     * the path is stored in the journal. The file can set {@code username}, {@code password}, {@code tls},
     * {@code tls.ca}, {@code tls.keystore}, {@code tls.keystore.password}, {@code session.expiry.seconds},
     * {@code idle.disconnect.seconds} and {@code mosquitto}. Any other property fails the stream.
     *
     * @param file a file that every worker has and allows in {@code akkord.files.allow}
     */
    public MqttTopics withSettings(String file) {
        return new MqttTopics(broker, clientId, log, filters, Optional.of(Storage.absolute(file)), retention);
    }

    /**
     * Returns a copy that keeps messages for at least the given time after they were received, so that a rewind can read
     * them again. A message that the stream has not processed is never deleted.
     *
     * @throws IllegalArgumentException if the time is negative
     */
    public MqttTopics withRetention(Duration time) {
        return new MqttTopics(broker, clientId, log, filters, settingsFile, time);
    }

    static int portOf(String broker) {
        return Integer.parseInt(broker.substring(broker.lastIndexOf(':') + 1));
    }

    /** Names the session in messages. */
    String label() {
        return "the MQTT client " + clientId + " at " + broker;
    }

    /** Returns a name that depends only on the log, so the address and the filters can change. */
    @Override
    public String name() {
        return "mqtt " + log;
    }

    @Override
    public String describe(Range range) {
        return name();
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return survey(new UntimedSurvey(last, isFinal));
    }

    /** Connects to the broker unless a worker is connected, and returns the next range of the log. */
    @Override
    public List<Range> survey(Survey survey) throws IOException {
        LogSurvey stored = new LogSurvey(MessageLog.of(this), survey);
        return List.of(stored.next(Reception.poll(this, stored)));
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        MessageLog.of(this).read(range, name(), each);
    }

    /** Deletes the messages that the stream has processed and that are older than the retention time. */
    @Override
    public void committed(Map<String, Range> last) throws IOException {
        MessageLog.of(this).trim(last, Instant.now(), retention);
    }
}
