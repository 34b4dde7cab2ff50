package io.akkord.execution.checkpoint;

import io.akkord.api.GraphId;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of reading the file of a result in one pass.
 *
 * @param value null if the file cannot be trusted
 * @param problem why not
 */
record CheckedRead<T>(@Nullable T value, int digest, String problem) {

    /** A channel reads through a native buffer of the requested size, which its thread then keeps. */
    private static final int PIECE = 128 * 1024;

    /** A reader of whole files. An unchecked exception of the given reader comes out only if the file is intact. */
    static <T> ResultReader<CheckedRead<T>> of(GraphId graph, int task, ResultReader<T> reader) {
        return of(graph, task, header -> true, reader);
    }

    /** @param isTrusted rejects the results of other branches of the graph */
    static <T> ResultReader<CheckedRead<T>> of(
            GraphId graph, int task, Predicate<CheckpointHeader> isTrusted, ResultReader<T> reader) {
        return (file, size) -> {
            CheckpointHeader header = CheckpointHeader.read(file.readNBytes(CheckpointHeader.LENGTH))
                    .orElse(null);
            if (header == null || !header.isOf(graph, task)) {
                return damaged("its header is damaged or belongs to another task");
            }
            if (!isTrusted.test(header)) {
                return damaged("it was computed by replaced code, or in another timeline of the journal's database");
            }
            long length = size - CheckpointHeader.LENGTH;
            if (header.length() != length) {
                return damaged("it has " + length + " of " + header.length() + " bytes");
            }
            return read(checking(file), header, reader);
        };
    }

    private static <T> CheckedRead<T> read(CheckedInputStream in, CheckpointHeader header, ResultReader<T> reader)
            throws IOException {
        try {
            T value = reader.read(in, header.length());
            if (isIntact(in, header)) {
                return new CheckedRead<>(value, header.digest(), "");
            }
        } catch (RuntimeException e) {
            if (isIntact(in, header)) {
                throw e;
            }
        }
        return damaged("its content does not match its checksum");
    }

    private static CheckedInputStream checking(InputStream file) {
        return new CheckedInputStream(file, new CRC32C()) {
            @Override
            public int read(byte[] bytes, int from, int most) throws IOException {
                return super.read(bytes, from, Math.min(most, PIECE));
            }
        };
    }

    private static boolean isIntact(CheckedInputStream in, CheckpointHeader header) throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
        return (int) in.getChecksum().getValue() == header.digest();
    }

    private static <T> CheckedRead<T> damaged(String problem) {
        return new CheckedRead<>(null, 0, problem);
    }
}
