package io.akkord.execution.checkpoint;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Results in a bucket, with the names and bytes that they have in a directory. */
record BucketResults(Bucket bucket) implements ResultFiles {

    /** A write that leaves what is there goes in one request. */
    private static final int MOST_FIRST_BYTES = 255 << 20;

    /** A larger file is read as a stream. */
    private static final int MOST_AT_ONCE_BYTES = 16 << 20;

    @Override
    public boolean write(String file, Draft draft, boolean replace) throws IOException {
        if (replace) {
            bucket.write(file, content(file, draft));
            return true;
        }
        if (draft.result().size() > MOST_FIRST_BYTES) {
            throw new CheckpointException(
                    "the result of an impure task has " + draft.result().size() + " bytes, but in " + bucket.place()
                            + " it may have " + MOST_FIRST_BYTES + "; split it across several tasks",
                    null);
        }
        return bucket.call(file, (storage, url) -> storage.createIfAbsent(url, content(file, draft)));
    }

    /** A failure on this machine, such as a full disk, bypasses the retries of the network request. */
    private static Storage.Content content(String file, Draft draft) {
        return out -> {
            try {
                draft.writeTo(out);
            } catch (IOException | UncheckedIOException e) {
                throw new StoreAwayException("the result " + file + " cannot be prepared for upload: " + e, e);
            }
            draft.beforeVisible().run();
        };
    }

    @Override
    public <T> T read(String file, ResultReader<T> reader) throws IOException {
        return bucket.call(file, (storage, url) -> {
            StoredFile stored = storage.stat(url);
            try (InputStream in = stored.size() <= MOST_AT_ONCE_BYTES
                    ? new ByteArrayInputStream(storage.read(stored, 0, MOST_AT_ONCE_BYTES))
                    : storage.open(stored)) {
                return reader.read(in, stored.size());
            }
        });
    }

    @Override
    public byte[] head(String file, int length) throws IOException {
        return range(file, 0, length);
    }

    @Override
    public byte[] range(String file, long offset, int length) throws IOException {
        return bucket.call(file, (storage, url) -> storage.read(storage.stat(url), offset, length));
    }

    @Override
    public long size(String file) throws IOException {
        return bucket.call(file, Storage::stat).size();
    }

    @Override
    public ResultLocation locate(String file) throws IOException {
        return new ResultLocation.InBucket(bucket.call(file, Storage::stat));
    }

    @Override
    public boolean link(String file, String second) {
        return false;
    }

    @Override
    public List<String> folders() throws IOException {
        return names("");
    }

    @Override
    public List<String> names(String folder) throws IOException {
        return bucket.names(folder);
    }

    @Override
    public void delete(String file) throws IOException {
        bucket.call(file, (storage, url) -> {
            storage.delete(url);
            return url;
        });
    }

    /** Where there are real folders it stays, empty: deleting it would take along what is stored meanwhile. */
    @Override
    public boolean deleteIfEmpty(String folder) throws IOException {
        return names(folder).isEmpty();
    }

    /** File by file: if that is broken off, the rest is found and renamed the next time. What is no file stays. */
    @Override
    public boolean rename(String folder, String other) throws IOException {
        if (!names(other).isEmpty()) {
            return false;
        }
        for (String name : names(folder)) {
            bucket.call(folder + "/" + name, (storage, url) -> {
                if (storage.find(url).isPresent()) {
                    storage.move(url, bucket.place().resolve(other + "/" + name));
                }
                return url;
            });
        }
        return true;
    }
}
