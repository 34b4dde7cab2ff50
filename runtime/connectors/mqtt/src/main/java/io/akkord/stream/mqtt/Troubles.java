package io.akkord.stream.mqtt;

import com.hivemq.client.mqtt.exceptions.MqttDecodeException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5ConnAckException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5DisconnectException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5SubAckException;
import com.hivemq.client.mqtt.mqtt5.exceptions.Mqtt5UnsubAckException;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells the failures of a connection that pass from those that the user has to correct. */
final class Troubles {

    private static final int MOST_CAUSES = 10;

    private static final Set<String> PERMANENT = Set.of(
            "UNSUPPORTED_PROTOCOL_VERSION",
            "CLIENT_IDENTIFIER_NOT_VALID",
            "BAD_USER_NAME_OR_PASSWORD",
            "NOT_AUTHORIZED",
            "BANNED",
            "BAD_AUTHENTICATION_METHOD",
            "SERVER_MOVED",
            "TOPIC_FILTER_INVALID",
            "SHARED_SUBSCRIPTIONS_NOT_SUPPORTED",
            "WILDCARD_SUBSCRIPTIONS_NOT_SUPPORTED");

    /** The JDK gives the alerts of TLS only as text. */
    private static final Pattern TLS_REFUSAL = Pattern.compile(
            "fatal alert: (\\w*certificate\\w*|unknown_ca|access_denied|handshake_failure|protocol_version)");

    private Troubles() {}

    /** Returns a {@link StreamException} if waiting cannot help, and an {@link IOException} otherwise. */
    static Exception of(MqttTopics source, Throwable thrown) {
        List<Throwable> causes = Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
        List<String> codes = causes.stream().flatMap(Troubles::codes).toList();
        String text = codes.isEmpty()
                ? causes.stream()
                        .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.toString()))
                        .reduce((outer, inner) -> inner)
                        .orElseThrow()
                : codes.stream().collect(Collectors.joining(", ", "the reason code is ", ""));
        if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
            return refusal(source, "does not accept the broker's certificate: " + text);
        }
        Optional<Throwable> undecodable =
                causes.stream().filter(MqttDecodeException.class::isInstance).findFirst();
        if (undecodable.isPresent()) {
            return new StreamException(
                    source.label() + " cannot read a packet, which the broker would send again on every"
                            + " connection: " + undecodable.get().getMessage()
                            + ". Remove that message or the session at the broker, and resume the stream");
        }
        if (TLS_REFUSAL.matcher(text).find()) {
            return refusal(source, "was refused in the TLS handshake: " + text);
        }
        if (codes.stream().anyMatch(PERMANENT::contains)) {
            return refusal(source, "was refused, and " + text);
        }
        return new IOException("The connection of " + source.label() + " has failed: " + text);
    }

    static boolean isTakeover(Throwable cause) {
        return codes(cause).anyMatch("SESSION_TAKEN_OVER"::equals);
    }

    static StreamException refusal(MqttTopics source, String problem) {
        return new StreamException(source.label() + " " + problem
                + "; correct that in the program, in the broker or in the file passed to withSettings,"
                + " and start the stream again");
    }

    static StreamException unsupportedLibrary(MqttTopics source, Throwable cause) {
        return new StreamException(
                source.label() + " cannot use this version of hivemq-mqtt-client (" + cause
                        + "); give the workers the version in io.akkord:akkord-bom, and start the stream again",
                cause);
    }

    private static Stream<String> codes(Throwable cause) {
        if (cause instanceof Mqtt5ConnAckException refused) {
            return Stream.of(refused.getMqttMessage().getReasonCode().name());
        }
        if (cause instanceof Mqtt5DisconnectException ended) {
            return Stream.of(ended.getMqttMessage().getReasonCode().name());
        }
        if (cause instanceof Mqtt5SubAckException refused) {
            return refused.getMqttMessage().getReasonCodes().stream().map(Enum::name);
        }
        if (cause instanceof Mqtt5UnsubAckException refused) {
            return refused.getMqttMessage().getReasonCodes().stream().map(Enum::name);
        }
        return Stream.empty();
    }
}
