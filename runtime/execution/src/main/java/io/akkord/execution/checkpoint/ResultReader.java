package io.akkord.execution.checkpoint;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * Makes something of a stored result while it is read. What it made is dropped if the bytes turn out to be damaged, and it may be
 * called again if a bucket was away. It need not read to the end.
 */
@FunctionalInterface
public interface ResultReader<T> {

    T read(InputStream in, long size) throws IOException;

    /** The bytes as they are; throws a {@link CheckpointException} if they do not fit into an array. */
    static byte[] bytes(InputStream in, long size) throws IOException {
        if (size > Integer.MAX_VALUE - 64) {
            throw new CheckpointException(
                    "a stored result has " + size + " bytes. One of more than 2 GiB can be read by its own graph and by"
                            + " clients, but not by another graph, an export or a rerun; split it across several tasks",
                    null);
        }
        byte[] bytes = new byte[(int) size];
        new DataInputStream(in).readFully(bytes);
        return bytes;
    }
}
