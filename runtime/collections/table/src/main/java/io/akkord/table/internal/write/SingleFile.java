package io.akkord.table.internal.write;

import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.Redaction;
import io.akkord.storage.Compression;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.FileVersions;
import io.akkord.storage.internal.TableFormats;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;

/**
 * One file that the calling thread writes, compressed as its name says.
 *
 * @param replaced the {@linkplain FileVersions version} that may be overwritten
 */
public record SingleFile(String url, boolean overwrites, String replaced) {

    public SingleFile(String url, boolean overwrites) {
        this(url, overwrites, FileVersions.ANY);
    }

    public interface Access<T> {
        T run() throws IOException;
    }

    /** Returns true, or throws the reason why the file may not be written. */
    public boolean requireWritable() {
        Storage storage = Storage.guarded();
        return reporting(() -> {
            TableFormats.whyNotWrite(storage, url).ifPresent(why -> {
                throw new TableException(why);
            });
            if (!overwrites && storage.find(url).isPresent()) {
                throw exists();
            }
            return true;
        });
    }

    /** Notes the present version before any input is read. A workflow that does not record its collections cannot keep it. */
    public SingleFile begun() {
        if (!overwrites || Recorded.cannotRecordCollections()) {
            return this;
        }
        return new SingleFile(
                url,
                true,
                Recorded.value(
                        "the version of " + url, () -> reporting(() -> FileVersions.of(Storage.guarded(), url))));
    }

    public void write(Storage.Content content) {
        if (!reporting(() -> create(compressed(content)))) {
            throw overtaken();
        }
    }

    /** Writes the file unless an earlier attempt of the current task has, which may have ended before it could record that. */
    public void writeOnce(Storage.Content content) {
        Storage.Content bytes = compressed(content);
        if (!Recorded.value("the writing of " + url, () -> reporting(() -> create(bytes) || holds(bytes)))) {
            throw overtaken();
        }
    }

    private boolean create(Storage.Content bytes) throws IOException {
        return overwrites
                ? FileVersions.replace(Storage.guarded(), url, replaced, bytes)
                : Storage.guarded().createIfAbsent(url, bytes);
    }

    private boolean holds(Storage.Content bytes) throws IOException {
        Storage storage = Storage.guarded();
        try (InputStream stored = storage.open(storage.stat(url))) {
            return checksum(stored::transferTo) == checksum(bytes);
        }
    }

    private static long checksum(Storage.Content bytes) throws IOException {
        CRC32C checksum = new CRC32C();
        bytes.writeTo(new CheckedOutputStream(OutputStream.nullOutputStream(), checksum));
        return checksum.getValue();
    }

    private Storage.Content compressed(Storage.Content content) {
        return out -> {
            try (OutputStream compressed = Compression.ofName(url).compress(out)) {
                content.writeTo(compressed);
            }
        };
    }

    public <T> T reporting(Access<T> access) {
        try {
            return access.run();
        } catch (IOException e) {
            throw new TableException(Redaction.message(url) + " cannot be written: " + e.getMessage(), e);
        }
    }

    private TableException overtaken() {
        return overwrites
                ? new TableException(Redaction.message(url) + " was changed by another writer after this write began,"
                        + " and keeps that writer's data; run the job again")
                : exists();
    }

    private TableException exists() {
        return new TableException(Redaction.message(url) + " exists; choose another name, or call overwrite()");
    }
}
