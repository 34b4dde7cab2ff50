package io.akkord.api.internal.scratch;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.ref.Cleaner;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The file on disk behind one or several {@link ScratchFile}s. One thread at a time appends to it until it is sealed. It is deleted
 * when it is sealed and its last range is released, or else when the garbage collector finds it.
 */
final class BackingFile {
    private static final Cleaner CLEANER = Cleaner.create();
    private static final AtomicLong NAMES = new AtomicLong();

    final File file;
    private final Cleaner.Cleanable deletion;

    /** The ranges, plus one until it is sealed. */
    private final AtomicInteger users = new AtomicInteger(1);

    private @Nullable OutputStream out;
    private long appended;
    private long sealedLength;
    private long modified;
    private volatile boolean isSealed;

    /** Reserves a new name in the folder. */
    BackingFile(Path folder) {
        File named = folder.resolve(NAMES.incrementAndGet() + ".blob").toFile();
        this.file = named;
        this.deletion = CLEANER.register(this, named::delete);
    }

    void append(byte[] bytes, int from, int length) throws IOException {
        if (out == null) {
            out = new FileOutputStream(file);
        }
        out.write(bytes, from, length);
        appended += length;
    }

    long appended() {
        return appended;
    }

    /** Ends the writing; call it once. */
    void seal() throws IOException {
        try {
            if (out != null) {
                out.close();
            }
        } catch (IOException e) {
            delete();
            throw e;
        } finally {
            sealedLength = file.length();
            modified = file.lastModified();
            isSealed = true;
            release();
        }
    }

    void sealQuietly() {
        try {
            seal();
        } catch (IOException e) {
            // The file is deleted, so the readers of its ranges find out.
        }
    }

    /** Whether it reaches that far, and has not changed since it was sealed. */
    boolean isIntactUpTo(long end) {
        boolean wasSealed = isSealed;
        long length = file.length();
        return length >= end && (!wasSealed || (length == sealedLength && file.lastModified() == modified));
    }

    boolean isSealedAt(long length) {
        return isSealed && sealedLength == length;
    }

    void retain() {
        users.incrementAndGet();
    }

    void release() {
        if (users.decrementAndGet() == 0) {
            delete();
        }
    }

    void delete() {
        deletion.clean();
    }
}
