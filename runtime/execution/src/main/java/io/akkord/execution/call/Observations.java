package io.akkord.execution.call;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.message.FailureCodec;
import io.akkord.core.packed.Sha256;
import io.akkord.execution.task.Failures;
import io.akkord.execution.value.ValueCodec;
import java.io.ByteArrayOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Records what the collections find out in one run of a body, as values that the body draws. A refusal is recorded too, because the
 * body may catch it. Of a value that is too large only a checksum is recorded, and a replay that reads another value is refused.
 */
final class Observations {

    /** The values of one run are held in memory, and are sent to the worker of each replay. */
    private static final int MOST_BYTES = 4 << 20;

    /** A value of this size is always recorded, however many came before it. */
    private static final int SMALL_BYTES = 1024;

    /** A drawn value has to fit a call. */
    private static final int PART_BYTES = 32 * 1024;

    private static final int MOST_CAUSES = 50;

    // These numbers are stored at the start of each record.
    private static final int VALUE = 0;
    private static final int PARTS = 1;
    private static final int CHECKSUM = 2;
    private static final int REFUSAL = 3;

    private final Caller caller;
    private final ValueCodec codec;
    private int room = MOST_BYTES;
    private boolean isObserving;

    Observations(Caller caller, ValueCodec codec) {
        this.caller = caller;
        this.codec = codec;
    }

    /** Whether every try of this task has recorded what its collections read. */
    boolean areOfWholeHistory() {
        return codec.conventions().recordsCollections() && caller.replay().isPresent();
    }

    <T> T draw(String subject, Supplier<T> fresh) {
        // A replay skips the outer supplier, so what it draws would shift the later values of the same subject.
        if (isObserving || caller.replay().isEmpty()) {
            return fresh.get();
        }
        Observation<T> observation = new Observation<>(fresh);
        // A subject may contain a URL with a secret.
        byte[] record = caller.draw(kindOf(subject.getBytes(StandardCharsets.UTF_8)), observation::make);
        return observation
                .outcome
                .orElseGet(() -> () -> replay(subject, new PackedReader(record), fresh))
                .get();
    }

    /** Asks a supplier, and keeps its own value or exception for the run that has asked. */
    private final class Observation<T> {
        private final Supplier<T> fresh;
        private Optional<Supplier<T>> outcome = Optional.empty();

        Observation(Supplier<T> fresh) {
            this.fresh = fresh;
        }

        byte[] make() {
            T value;
            try {
                value = ask(fresh);
            } catch (RuntimeException thrown) {
                if (!isFact(thrown)) {
                    throw thrown;
                }
                outcome = Optional.of(() -> {
                    throw thrown;
                });
                return FailureCodec.write(new PackedWriter().unsigned(REFUSAL), Failures.of(thrown, codec))
                        .toBytes();
            }
            outcome = Optional.of(() -> value);
            return recordOf(value).toBytes();
        }
    }

    private <T> T ask(Supplier<T> fresh) {
        isObserving = true;
        try {
            return fresh.get();
        } finally {
            isObserving = false;
        }
    }

    /** A time-out or an I/O error says nothing about the subject, unless it has failed a task for good. */
    private static boolean isFact(RuntimeException thrown) {
        return thrown instanceof TaskFailedException
                || Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause)
                        .limit(MOST_CAUSES)
                        .noneMatch(Observations::isOfSurroundings);
    }

    private static boolean isOfSurroundings(Throwable cause) {
        return cause instanceof IOException
                ? !(cause instanceof NoSuchFileException || cause instanceof FileNotFoundException)
                : cause instanceof ClusterUnavailableException
                        || cause instanceof WaitTimeoutException
                        || cause instanceof InterruptedException
                        || cause instanceof CancellationException;
    }

    private PackedWriter recordOf(Object value) {
        byte[] bytes = encode(value).orElse(null);
        if (bytes == null) {
            return new PackedWriter().unsigned(CHECKSUM).signed(checksum(value));
        }
        room -= Math.min(room, bytes.length);
        if (bytes.length <= PART_BYTES) {
            return new PackedWriter().unsigned(VALUE).bytes(bytes);
        }
        // The parts are drawn before the record that names them, so a history that has the record has all of them.
        String kind = kindOf(bytes);
        int parts = (bytes.length - 1) / PART_BYTES + 1;
        for (int part = 0; part < parts; part++) {
            int from = part * PART_BYTES;
            caller.draw(kind, () -> Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + PART_BYTES)));
        }
        return new PackedWriter().unsigned(PARTS).text(kind).unsigned(parts);
    }

    private Optional<byte[]> encode(Object value) {
        try {
            return codec.encodeUpTo(value, Math.max(room, SMALL_BYTES));
        } catch (OperationRefusedException ofThisProcess) {
            return Optional.empty();
        }
    }

    private long checksum(Object value) {
        try {
            ValueCodec.Digest digest = codec.digestAndSize(value);
            return digest.size() << Integer.SIZE | Integer.toUnsignedLong(digest.crc32c());
        } catch (OperationRefusedException ofThisProcess) {
            // A model of the user's own class need not be a value, as long as it stays in its task.
            return 0;
        }
    }

    private <T> T replay(String subject, PackedReader record, Supplier<T> fresh) {
        return switch ((int) record.unsigned()) {
            case VALUE -> decode(record.bytes());
            case PARTS -> decode(joined(record.text(), record.unsigned()));
            case CHECKSUM -> unchanged(subject, ask(fresh), record.signed());
            default -> throw (RuntimeException) Failures.toThrowable(FailureCodec.read(record), codec);
        };
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // A subject has one type.
    private <T> T decode(byte[] bytes) {
        room -= Math.min(room, bytes.length);
        return (T) Objects.requireNonNull(codec.decodeOwn(bytes));
    }

    private byte[] joined(String kind, long parts) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (long part = 0; part < parts; part++) {
            all.writeBytes(caller.<byte[]>draw(kind, () -> {
                throw new IllegalStateException("the history lacks a part of a recorded value");
            }));
        }
        return all.toByteArray();
    }

    private <T> T unchanged(String subject, T value, long recorded) {
        if (checksum(value) != recorded) {
            String reason = "the task cannot be replayed, because " + Redaction.text(subject)
                    + " changed after an earlier attempt, and a task records at most " + (MOST_BYTES >> 20)
                    + " MiB of what it reads; restore the files, and read large values in a task of their own";

            throw new AkkordException(reason);
        }
        return value;
    }

    private static String kindOf(byte[] content) {
        return "observed " + HexFormat.of().formatHex(Sha256.of(content), 0, 16);
    }
}
