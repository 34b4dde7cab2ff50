package io.akkord.execution.checkpoint;

import io.akkord.execution.rows.FileRows;
import io.akkord.execution.value.encoded.ChunkedBytes;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** The location of a stored result, for callers that read a part of it and verify that part themselves. */
public sealed interface ResultLocation {

    /** @param start where the result begins in the file */
    record OnDisk(Path file, long start) implements ResultLocation {}

    /** One version of a file. */
    record InBucket(StoredFile file) implements Ranged {

        /** Of the result, in bytes. */
        @Override
        public long size() {
            return file.size() - CheckpointHeader.LENGTH;
        }

        @Override
        public InputStream open(long from, long length) throws IOException {
            return Storage.unguarded().open(file, CheckpointHeader.LENGTH + from, length);
        }

        /** Bytes of the result, fewer where it ends; fails if it has been replaced. */
        @Override
        public byte[] range(long from, int length) throws IOException {
            return Storage.unguarded().read(file, CheckpointHeader.LENGTH + from, length);
        }
    }

    /** A result that is read by ranges, whose offsets leave out the header. */
    sealed interface Ranged extends ResultLocation {
        long size();

        InputStream open(long from, long length) throws IOException;

        byte[] range(long from, int length) throws IOException;
    }

    record InMemory(ChunkedBytes file) implements Ranged {
        @Override
        public long size() {
            return file.size() - CheckpointHeader.LENGTH;
        }

        @Override
        public InputStream open(long from, long length) {
            return file.open(CheckpointHeader.LENGTH + from, length);
        }

        @Override
        public byte[] range(long from, int length) throws IOException {
            return open(from, length).readAllBytes();
        }
    }

    /** One version of a row. */
    record InDatabase(StoreRows rows, String file, FileRows.Row row) implements Ranged {
        @Override
        public long size() {
            return (long) row.size() - CheckpointHeader.LENGTH;
        }

        @Override
        public InputStream open(long from, long length) throws IOException {
            return new ByteArrayInputStream(range(from, (int) Math.min(length, size())));
        }

        @Override
        public byte[] range(long from, int length) throws IOException {
            return rows.read(file, CheckpointHeader.LENGTH + from, length)
                    .filter(now -> now.version() == row.version())
                    .orElseThrow(() -> new IOException(file + " was replaced or deleted while it was read"))
                    .bytes();
        }
    }
}
