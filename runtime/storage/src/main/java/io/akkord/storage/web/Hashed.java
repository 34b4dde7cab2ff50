package io.akkord.storage.web;

import io.akkord.storage.store.BlockStream;
import io.akkord.storage.store.Entry;
import io.akkord.storage.store.Location;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** A range of a file whose server tells no version: all of it passes by, and closing compares its hash. */
final class Hashed extends BlockStream {
    private static final String ALGORITHM = "SHA-256";

    private final Entry file;
    private final DigestInputStream whole;
    private long left;
    private boolean ended;

    Hashed(Entry file, InputStream whole, long offset) throws IOException {
        this.file = file;
        this.whole = digesting(whole);
        this.left = file.size();
        skipNBytes(offset);
    }

    static Entry entry(Location file, InputStream content) throws IOException {
        DigestInputStream in = digesting(content);
        long size = in.transferTo(OutputStream.nullOutputStream());
        return Entry.file(file, size, version(in));
    }

    static boolean isVersionOf(Entry file) {
        return file.version().startsWith(ALGORITHM);
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        if (left == 0) {
            return -1;
        }
        try {
            int count = whole.read(into, offset, (int) Math.min(length, left));
            left -= count;
            return count;
        } catch (IOException e) {
            // The caller has an error; closing need not wait for a second.
            ended = true;
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try (whole) {
            if (!ended) {
                ended = true;
                skipNBytes(left);
                if (!version(whole).equals(file.version())) {
                    throw file.changed();
                }
            }
        }
    }

    private static String version(DigestInputStream read) {
        return ALGORITHM + ": "
                + HexFormat.of().formatHex(read.getMessageDigest().digest());
    }

    private static DigestInputStream digesting(InputStream in) {
        try {
            return new DigestInputStream(in, MessageDigest.getInstance(ALGORITHM));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has " + ALGORITHM, e);
        }
    }
}
