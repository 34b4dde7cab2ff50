package io.akkord.stream.kafka;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.stream.internal.client.SettingsFile;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.jspecify.annotations.Nullable;

/**
 * Describes how workers connect to a Kafka cluster. Client properties are read from a file on the workers, which keeps
 * credentials out of the journal.
 *
 * @param servers the broker addresses, in the format of {@code bootstrap.servers}
 * @param settingsFile the path of a file with Kafka client properties, if any
 */
public record Brokers(String servers, Optional<String> settingsFile) {

    /** Of one call; the task is tried again after it. */
    static final Duration PATIENCE = Duration.ofSeconds(20);

    private static final long DEFAULT_LINGER_MILLIS = 5;

    /** Creates a client. The user's settings override the defaults, but not the fixed ones, on which exactly-once rests. */
    <C> C client(Map<String, String> defaults, Map<String, String> fixed, Function<Properties, C> constructor)
            throws IOException {
        List<String> allowed = WorkerEnvironment.current().allowedFiles();
        if (!allowed.contains("*") && !allowed.contains("kafka:" + servers)) {
            throw new StreamException("kafka:" + Redaction.value(servers)
                    + " is not allowed; add that to akkord.files.allow on the workers");
        }
        Properties all = new Properties();
        all.put("enable.metrics.push", "false");
        all.putAll(defaults);
        all.putAll(SettingsFile.read(settingsFile));
        addTimeouts(all);
        all.remove("group.id");
        all.put("bootstrap.servers", servers);
        all.putAll(fixed);
        try {
            return constructor.apply(all);
        } catch (KafkaException e) {
            // A constructor contacts no broker, but it may log in at an identity provider.
            throw causes(e).anyMatch(Brokers::isNetworkFailure) ? e : refusal(label(), e);
        }
    }

    /** Kafka refuses a limit for a whole call that is below the one for a request, so each default gives way to the user's values. */
    private static void addTimeouts(Properties settings) {
        long request = LongStream.of(
                        PATIENCE.toMillis(),
                        number(settings.getProperty("default.api.timeout.ms"), Long.MAX_VALUE),
                        number(settings.getProperty("delivery.timeout.ms"), Long.MAX_VALUE)
                                - number(settings.getProperty("linger.ms"), DEFAULT_LINGER_MILLIS))
                .min()
                .orElseThrow();
        settings.putIfAbsent("request.timeout.ms", Long.toString(Math.max(0, request)));
        long call = Math.max(PATIENCE.toMillis(), number(settings.getProperty("request.timeout.ms"), 0));
        settings.putIfAbsent("default.api.timeout.ms", Long.toString(call));
        settings.putIfAbsent("max.block.ms", Long.toString(call));
    }

    /** Kafka's clients themselves refuse a setting that is not a number. */
    static long number(@Nullable String text, long otherwise) {
        try {
            return text == null ? otherwise : Long.parseLong(text.strip());
        } catch (NumberFormatException e) {
            return otherwise;
        }
    }

    /**
     * Returns the exception for a failure that may pass.
     *
     * @throws StreamException if waiting cannot help
     */
    IOException trouble(String topic, KafkaException thrown) {
        return trouble(
                topic,
                thrown,
                thrown instanceof TimeoutException
                        ? "; if the brokers are running, check their address and security.protocol"
                        : "");
    }

    IOException trouble(String topic, KafkaException thrown, String advice) {
        String place = label() + ", topic " + topic;
        if (causes(thrown).anyMatch(Brokers::isPermanent)) {
            throw refusal(place, thrown);
        }
        return new IOException(place + ": " + explain(thrown) + advice, Redaction.exception(thrown, this::redacted));
    }

    private static boolean isNetworkFailure(Throwable cause) {
        return cause instanceof SocketException
                || cause instanceof SocketTimeoutException
                || cause instanceof UnknownHostException;
    }

    static boolean isPermanent(Throwable cause) {
        return cause instanceof AuthenticationException
                || cause instanceof AuthorizationException
                || cause instanceof ConfigException
                || cause instanceof InvalidRecordException
                || cause instanceof InvalidTimestampException
                || cause instanceof InvalidTopicException
                || cause instanceof RecordBatchTooLargeException
                || cause instanceof RecordTooLargeException
                || cause instanceof UnsupportedVersionException
                // The producer reports a transaction timeout above the broker's limit only as text.
                || String.valueOf(cause.getMessage()).contains("transaction.max.timeout.ms");
    }

    private StreamException refusal(String place, KafkaException thrown) {
        return new StreamException(
                place + ": " + explain(thrown)
                        + "; correct that in the program, in Kafka or in the file passed to withSettings,"
                        + " and start the stream again",
                Redaction.exception(thrown, this::redacted));
    }

    private String explain(Throwable thrown) {
        return causes(thrown)
                .map(cause -> redacted(cause instanceof IOException ? cause.toString() : cause.getMessage()))
                .map(message -> message.replaceFirst("\\.$", ""))
                .distinct()
                .collect(Collectors.joining(": "));
    }

    private static Stream<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause);
    }

    StreamException missing(String topic) {
        return new StreamException(
                label() + " has no topic " + topic + "; create it or correct its name, and start the stream again");
    }

    /** Names these brokers in messages. */
    String label() {
        return "Kafka at " + Redaction.value(servers);
    }

    /** Kafka quotes the words of {@code sasl.jaas.config} that it cannot parse, which are often parts of the password. */
    private String redacted(@Nullable String message) {
        String said = Redaction.message(String.valueOf(message), servers);
        return said.contains("JAAS config") ? said.replaceFirst("(?s)'.*'", "'" + Redaction.MASK + "'") : said;
    }
}
