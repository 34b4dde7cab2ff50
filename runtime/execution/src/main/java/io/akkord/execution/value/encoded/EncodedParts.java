package io.akkord.execution.value.encoded;

import io.akkord.api.Blob;
import io.akkord.core.graph.PartColumn;
import io.akkord.execution.value.PartsForm;
import io.akkord.execution.value.ValueCodec;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Takes single parts out of an encoded result, and decodes nothing. For a part that the result does not have there are bytes that say
 * so when they are decoded: it is the reader that fails, wherever it runs, and the result does not count as lost.
 */
public final class EncodedParts {

    /** A larger response is checked while it is sent, because checking it first could outlast the client's timeout. */
    public static final int MOST_CHECKED_FIRST = 1 << 24;

    /** Neighbouring entries and small parts are read together, up to so many bytes. */
    private static final int WINDOW_BYTES = 256 * 1024;

    /** @param count 0 if the result has no parts */
    private record Index(int count, boolean isWide) {

        static Index of(byte[] head) {
            return head.length >= PartsForm.HEAD_BYTES && (head[0] == PartsForm.TAG || head[0] == PartsForm.WIDE_TAG)
                    ? new Index(numbers(head).getInt(1), head[0] == PartsForm.WIDE_TAG)
                    : new Index(0, false);
        }

        int entryBytes() {
            return PartsForm.entryBytes(isWide);
        }

        long placeOf(int part) {
            return PartsForm.HEAD_BYTES + (long) entryBytes() * PartColumn.index(part);
        }

        Entry read(ByteBuffer in) {
            return isWide
                    ? new Entry(in.getLong(), in.getLong(), in.getInt())
                    : new Entry(in.getInt(), in.getInt(), in.getInt());
        }
    }

    private record Entry(long offset, long length, int crc) {

        long end() {
            return offset + length;
        }

        boolean isWithin(long size) {
            return offset > 0 && length > 0 && length <= size - offset;
        }

        /** Too small to have a blob that belongs into a file. */
        boolean isSmall() {
            return length <= Blob.SMALL_BYTES;
        }
    }

    /** Serves short ranges from the last read where it can. */
    private static final class Window {
        private final Ranges result;
        private byte[] bytes = {};
        private long start;

        Window(Ranges result) {
            this.result = result;
        }

        /** @param wantedEnd how far reading ahead is of use */
        byte[] range(long from, int length, long wantedEnd) throws IOException {
            if (from < start || from + length > start + bytes.length) {
                bytes = result.range(from, (int) Math.max(length, Math.min(wantedEnd - from, WINDOW_BYTES)));
                start = from;
                if (bytes.length < length) {
                    throw new EOFException("the result ends early");
                }
            }
            return Arrays.copyOfRange(bytes, (int) (from - start), (int) (from - start) + length);
        }
    }

    /** An encoded result that is read by pieces. */
    public interface Ranges {
        long size() throws IOException;

        /** Where the result ends before them, fewer bytes or an error. */
        byte[] range(long from, int length) throws IOException;

        /** A part of any size. */
        EncodedSource part(long from, long length) throws IOException;

        /** A part of which nothing is read until it is opened. */
        EncodedSource streamed(long from, long length);
    }

    /** A part with blobs stays in the file. */
    private record InFile(Path path, RandomAccessFile file, long start) implements Ranges {
        @Override
        public long size() throws IOException {
            return file.length() - start;
        }

        @Override
        public byte[] range(long from, int length) throws IOException {
            byte[] bytes = new byte[length];
            file.seek(start + from);
            file.readFully(bytes);
            return bytes;
        }

        @Override
        public EncodedSource part(long from, long length) throws IOException {
            return length > EncodedValue.MOST_IN_ARRAY || range(from, 1)[0] == PartsForm.WITH_BLOBS
                    ? streamed(from, length)
                    : EncodedSource.of(range(from, (int) length));
        }

        @Override
        public EncodedSource streamed(long from, long length) {
            return EncodedSource.of(path, start + from, length);
        }
    }

    private EncodedParts() {}

    /** A part of a result that has been encoded as a whole before, and so can be. Its blobs are read when it is written. */
    public static EncodedValue encode(@Nullable Object part, ValueCodec codec) {
        PartsForm.Part encoded = PartsForm.alone(part, codec);
        return new EncodedValue(encoded.size(), encoded::writeTo);
    }

    /** One part of bytes that were checked as a whole. */
    public static byte[] cut(byte[] whole, int part) {
        Index index = Index.of(whole);
        int count = index.count();
        if (!PartColumn.fits(part, count)) {
            return absent(part, count);
        }
        Entry entry = index.placeOf(count) > whole.length
                ? null
                : index.read(numbers(whole).position((int) index.placeOf(part)));
        return entry != null && entry.isWithin(whole.length)
                ? Arrays.copyOfRange(whole, (int) entry.offset(), (int) entry.end())
                : PartsForm.undecodable("damaged value: part " + PartColumn.index(part) + " is not within its "
                        + whole.length + " bytes");
    }

    public static List<EncodedSource> cut(byte[] whole, int[] parts) {
        return Arrays.stream(parts)
                .mapToObj(part -> EncodedSource.of(cut(whole, part)))
                .toList();
    }

    /**
     * Reads only these parts of a result in a file, each checked by itself.
     *
     * @param start where the result begins in the file
     * @return empty if anything is not as expected; only the checksum of the whole tells damage from a part that never was there
     */
    public static Optional<List<EncodedSource>> read(Path path, long start, int[] parts) {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            return read(new InFile(path, file, start), parts);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@link #read(Path, long, int[])}, of a result that is anywhere. */
    public static Optional<List<EncodedSource>> read(Ranges result, int[] parts) {
        try {
            Window window = new Window(result);
            return Optional.of(checked(result, window, entries(result, window, parts)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@link #toSend(Ranges, int[])}, of a result in a file. */
    public static Optional<List<EncodedValue>> toSend(Path path, long start, int[] parts) {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            return toSend(new InFile(path, file, start), parts);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@link #read(Ranges, int[])}, but the large parts of a large request are read and checked only when they are written. */
    public static Optional<List<EncodedValue>> toSend(Ranges result, int[] parts) {
        try {
            Window window = new Window(result);
            Entry[] entries = entries(result, window, parts);
            boolean isLarge = Arrays.stream(entries).mapToLong(Entry::length).sum() > MOST_CHECKED_FIRST;
            Entry[] first =
                    isLarge ? Arrays.stream(entries).filter(Entry::isSmall).toArray(Entry[]::new) : entries;
            Iterator<EncodedSource> checked = checked(result, window, first).iterator();
            List<EncodedValue> found = new ArrayList<>(entries.length);
            for (Entry entry : entries) {
                found.add(
                        isLarge && !entry.isSmall()
                                ? result.streamed(entry.offset(), entry.length())
                                        .toSendChecking(entry.crc())
                                : checked.next().toSend());
            }
            return Optional.of(found);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static List<EncodedSource> checked(Ranges result, Window window, Entry[] entries) throws IOException {
        List<EncodedSource> found = new ArrayList<>(entries.length);
        for (int i = 0, last = 0; i < entries.length; i++) {
            last = lastAdjacent(entries, Math.max(i, last));
            Entry entry = entries[i];
            EncodedSource bytes = entry.isSmall()
                    ? EncodedSource.of(window.range(entry.offset(), (int) entry.length(), entries[last].end()))
                    : result.part(entry.offset(), entry.length());
            if (!bytes.hasChecksum(entry.crc())) {
                throw new IOException("a part is damaged");
            }
            found.add(bytes);
        }
        return found;
    }

    private static Entry[] entries(Ranges result, Window window, int[] parts) throws IOException {
        Index index = Index.of(result.range(0, PartsForm.HEAD_BYTES));
        long size = result.size();
        long wantedEnd = index.placeOf(parts[parts.length - 1]) + index.entryBytes();
        Entry[] entries = new Entry[parts.length];
        for (int i = 0; i < parts.length; i++) {
            if (!PartColumn.fits(parts[i], index.count())) {
                throw new IOException("the index has no such part");
            }
            entries[i] = index.read(numbers(window.range(index.placeOf(parts[i]), index.entryBytes(), wantedEnd)));
            if (!entries[i].isWithin(size)) {
                throw new IOException("a part is not within the result");
            }
        }
        return entries;
    }

    /** The last of the small parts that follow one without a gap. */
    private static int lastAdjacent(Entry[] entries, int first) {
        int last = first;
        while (last + 1 < entries.length
                && entries[last + 1].isSmall()
                && entries[last + 1].offset() == entries[last].end()) {
            last++;
        }
        return last;
    }

    /** What stands for a part that does not fit this result. */
    public static EncodedSource absent(int part, EncodedSource whole) {
        try (InputStream in = whole.opener().open()) {
            return EncodedSource.of(absent(part, count(in)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What stands for a part that does not fit a result of so many. */
    public static byte[] absent(int part, int count) {
        if (part != PartColumn.index(part)) {
            return PartsForm.undecodable("an exchange of " + (PartColumn.index(part) + 1) + " parts reads a result of "
                    + count + "; specify the number of parts that its producers return");
        }
        return PartsForm.undecodable("there is no part " + part + " in a result of " + count
                + " parts; parts are numbered from 0, and the producing task must return Parts.of(…)"
                + " with every part that is read");
    }

    /** The number of parts of the result that a stream begins with. */
    public static int count(InputStream whole) throws IOException {
        return Index.of(whole.readNBytes(PartsForm.HEAD_BYTES)).count();
    }

    private static ByteBuffer numbers(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
