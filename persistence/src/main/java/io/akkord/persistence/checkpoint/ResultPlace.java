package io.akkord.persistence.checkpoint;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** Where a stored result is, for who reads some of it and checks that himself. */
public sealed interface ResultPlace {

    /** @param start where the result begins in the file */
    record OnDisk(Path file, long start) implements ResultPlace {}

    /** One version of a file. */
    record InBucket(StoredFile file) implements ResultPlace {

        /** Of the result, in bytes. */
        public long size() {
            return file.size() - CheckpointHeader.LENGTH;
        }

        public InputStream open() throws IOException {
            return Storage.unguarded().open(file, CheckpointHeader.LENGTH, size());
        }

        /** Bytes of the result, fewer where it ends; fails if it has been replaced. */
        public byte[] range(long from, int length) throws IOException {
            return Storage.unguarded().read(file, CheckpointHeader.LENGTH + from, length);
        }
    }
}
