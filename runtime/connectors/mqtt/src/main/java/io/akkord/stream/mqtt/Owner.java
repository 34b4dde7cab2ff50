package io.akkord.stream.mqtt;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.storage.Storage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The note by which the connected worker keeps others from taking the session over when the planner visits them. It only
 * saves connections. A note that is wrong, or a wrong clock, causes a takeover or delays one, and loses no message.
 *
 * @param token identifies one connection
 * @param subscription a digest of the source. A changed source takes over at once
 * @param millis when the note was written, or 0 if the owner has left
 */
record Owner(String token, String subscription, long millis, LogSurvey.Tail tail) {

    static final Duration RENEWAL = Duration.ofSeconds(2);

    private static final Duration VALIDITY = RENEWAL.multipliedBy(4);

    static String subscriptionOf(MqttTopics source) {
        String all = List.of(source.broker(), source.clientId(), source.filters(), source.settingsFile())
                .toString();
        return UUID.nameUUIDFromBytes(all.getBytes(UTF_8)).toString();
    }

    boolean serves(MqttTopics source) {
        return subscription.equals(subscriptionOf(source))
                && Math.abs(System.currentTimeMillis() - millis) < VALIDITY.toMillis();
    }

    void write(MessageLog log) throws IOException {
        String text = token + " " + subscription + " " + millis + " " + tail.logId() + " " + tail.end() + " "
                + tail.isBehind();
        log.storage().write(url(log), Storage.Content.of(text.getBytes(UTF_8)));
    }

    static Optional<Owner> read(MessageLog log) throws IOException {
        return bytes(log)
                .map(bytes -> new String(bytes, UTF_8))
                .filter(text -> text.matches("\\S+ \\S+ \\d{1,18} \\S+ \\d{1,18} \\S+"))
                .map(text -> text.split(" "))
                .map(words -> new Owner(
                        words[0],
                        words[1],
                        Long.parseLong(words[2]),
                        new LogSurvey.Tail(words[3], Long.parseLong(words[4]), Boolean.parseBoolean(words[5]))));
    }

    private static Optional<byte[]> bytes(MessageLog log) throws IOException {
        try {
            return MessageLog.bytesOf(log.storage(), url(log));
        } catch (IOException perhapsRenewedMeanwhile) {
            return MessageLog.bytesOf(log.storage(), url(log));
        }
    }

    private static String url(MessageLog log) {
        return Storage.resolve(log.folder(), "owner");
    }
}
