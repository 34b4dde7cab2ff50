package io.akkord.stream.internal;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.UnicodeText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Tells a failure of the surroundings, which passes, from one that a record causes each time. */
public final class Outages {
    private static final int MAX_CAUSES = 20;
    private static final int MAX_DESCRIPTION_CHARS = 1_000;

    /** Classes are named, because not every worker has them. */
    private static final Set<String> PASSING = Set.of(
            "io.akkord.learn.onnx.internal.NetworkUnavailable",
            "io.akkord.storage.internal.store.Unavailable",
            "java.net.SocketException",
            "java.net.UnknownHostException",
            "java.net.http.HttpTimeoutException",
            "java.io.InterruptedIOException",
            "java.nio.channels.ClosedChannelException",
            "javax.net.ssl.SSLException",
            "java.sql.SQLTransientException",
            "java.sql.SQLRecoverableException",
            "org.apache.kafka.common.errors.RetriableException");

    /** These libraries do no I/O of their own, so their exceptions are about the bytes. */
    private static final List<String> PARSERS = List.of(
            "java.util.Base64",
            "java.util.zip.",
            "java.io.DataInputStream",
            "com.fasterxml.",
            "com.github.luben.zstd.",
            "com.google.protobuf.",
            "io.airlift.compress.",
            "net.jpountz.",
            "org.apache.avro.io.",
            "org.apache.commons.compress.",
            "org.brotli.",
            "org.tukaani.xz.",
            "org.xerial.snappy.");

    private Outages() {}

    /** Whether a connection has failed, in this exception or in one of its causes. */
    public static boolean isOfNetwork(Exception failure) {
        return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .flatMap(cause -> Stream.<Class<?>>iterate(cause.getClass(), Objects::nonNull, Class::getSuperclass))
                .anyMatch(type -> PASSING.contains(type.getName()));
    }

    /** The text of a failure for a stream's status, which the journal holds. */
    public static String describe(Exception failure) {
        return UnicodeText.truncate(Redaction.text(failure.toString()), MAX_DESCRIPTION_CHARS);
    }

    public static boolean isInterruption(Exception failure) {
        return failure instanceof InterruptedException || Thread.currentThread().isInterrupted();
    }

    /**
     * Whether a user's decoder or encoder has met an outage. Most parsers report malformed input by subclasses of
     * {@link IOException}, so that class itself stands for an outage, unless a known parser has thrown it.
     */
    public static boolean isOfCodec(Exception failure) {
        Throwable thrown = failure instanceof UncheckedIOException ? failure.getCause() : failure;
        return thrown != null
                && ((thrown.getClass() == IOException.class && !isOfParser(thrown))
                        || thrown instanceof java.nio.file.FileSystemException
                        || thrown instanceof java.io.FileNotFoundException);
    }

    private static boolean isOfParser(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .limit(1)
                .anyMatch(frame -> PARSERS.stream().anyMatch(frame.getClassName()::startsWith));
    }
}
