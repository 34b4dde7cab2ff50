package io.akkord.table.internal.lake;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.io.InputStream;

/** Reads a metadata file in blocks from any position, for the seekable streams that both libraries ask for. For one thread. */
public final class SeekableFile extends InputStream {
    private static final int BLOCK_BYTES = 2 << 20;

    private final Storage storage;
    private final StoredFile file;
    private byte[] block;
    private long blockStart;
    private long position;

    /** @param head the first bytes of the file, as far as they are known */
    public SeekableFile(Storage storage, StoredFile file, byte[] head) {
        this.storage = storage;
        this.file = file;
        this.block = head;
    }

    /** Returns the URL for a path in a table's metadata. Hadoop writes local paths as {@code file:/a b}, without escapes. */
    public static String urlOf(String recordedPath) {
        return recordedPath.replaceFirst("^file:(//(localhost)?)?(/(?=[a-zA-Z]:/)|(?=/))", "");
    }

    public long position() {
        return position;
    }

    public void seek(long offset) {
        position = offset;
    }

    @Override
    public int read() throws IOException {
        return fill() ? block[(int) (position++ - blockStart)] & 0xff : -1;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (length == 0 || !fill()) {
            return length == 0 ? 0 : -1;
        }
        int count = (int) Math.min(length, blockStart + block.length - position);
        System.arraycopy(block, (int) (position - blockStart), into, offset, count);
        position += count;
        return count;
    }

    private boolean fill() throws IOException {
        if (position < file.size() && (position < blockStart || position >= blockStart + block.length)) {
            block = storage.read(file, position, BLOCK_BYTES);
            blockStart = position;
        }
        return position < file.size();
    }
}
