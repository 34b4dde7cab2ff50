package io.akkord.execution.value.encoded;

import io.akkord.core.graph.PartColumn;
import io.akkord.execution.value.Outline;
import io.akkord.execution.value.PartsForm;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Takes single parts out of an encoded result, and decodes nothing. For a part that the result does not have there are bytes that say
 * so when they are decoded: it is the reader that fails, wherever it runs, and the result does not count as lost.
 */
public final class EncodedParts {

    private record Entry(int offset, int length, int crc) {

        static Entry read(ByteBuffer index) {
            return new Entry(index.getInt(), index.getInt(), index.getInt());
        }

        static long placeOf(int part) {
            return PartsForm.HEAD_BYTES + (long) PartsForm.ENTRY_BYTES * PartColumn.index(part);
        }

        boolean isWithin(long size) {
            return offset > 0 && length > 0 && (long) offset + length <= size;
        }
    }

    /** An encoded result that is read by pieces. */
    public interface Ranges {
        long size() throws IOException;

        /** Where the result ends before them, fewer bytes or an error. */
        byte[] range(long from, int length) throws IOException;

        default EncodedSource part(long from, int length) throws IOException {
            return EncodedSource.of(range(from, length));
        }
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
        public EncodedSource part(long from, int length) throws IOException {
            return range(from, 1)[0] == PartsForm.WITH_BLOBS
                    ? EncodedSource.of(path, start + from, length)
                    : Ranges.super.part(from, length);
        }
    }

    private EncodedParts() {}

    /** A part of a result that has been encoded as a whole before, and so can be. Its blobs are read when it is written. */
    public static EncodedValue encode(@Nullable Object part) {
        Outline outline = PartsForm.alone(part);
        return new EncodedValue(outline.size(), outline::writeTo);
    }

    /** One part of bytes that were checked as a whole. */
    public static byte[] cut(byte[] whole, int part) {
        int count = count(whole);
        if (!PartColumn.fits(part, count)) {
            return absent(part, count);
        }
        Entry entry = Entry.placeOf(count) > whole.length
                ? null
                : Entry.read(numbers(whole).position((int) Entry.placeOf(part)));
        return entry != null && entry.isWithin(whole.length)
                ? Arrays.copyOfRange(whole, entry.offset(), entry.offset() + entry.length())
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
            int count = count(result.range(0, PartsForm.HEAD_BYTES));
            List<EncodedSource> found = new ArrayList<>();
            for (int part : parts) {
                EncodedSource bytes = PartColumn.fits(part, count) ? intact(result, part) : null;
                if (bytes == null) {
                    return Optional.empty();
                }
                found.add(bytes);
            }
            return Optional.of(found);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static @Nullable EncodedSource intact(Ranges result, int part) throws IOException {
        byte[] index = result.range(Entry.placeOf(part), PartsForm.ENTRY_BYTES);
        Entry entry = index.length < PartsForm.ENTRY_BYTES ? null : Entry.read(numbers(index));
        if (entry == null || !entry.isWithin(result.size())) {
            return null;
        }
        EncodedSource bytes = result.part(entry.offset(), entry.length());
        return bytes.hasChecksum(entry.crc()) ? bytes : null;
    }

    /** What stands for a part that does not fit this result. */
    public static EncodedSource absent(int part, EncodedSource whole) {
        try (InputStream in = whole.opener().open()) {
            return EncodedSource.of(absent(part, count(in.readNBytes(PartsForm.HEAD_BYTES))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What stands for a part that does not fit a result of so many. */
    public static byte[] absent(int part, int count) {
        if (part != PartColumn.index(part)) {
            return PartsForm.undecodable("an exchange of " + (PartColumn.index(part) + 1) + " parts reads a result of "
                    + count + "; give it the number that its producers make");
        }
        return PartsForm.undecodable(
                "there is no part " + part + " in a result of " + count
                        + " parts; parts are numbered from 0, and the task that makes them must return Parts.of(…) with all that are read");
    }

    private static int count(byte[] head) {
        return head.length >= PartsForm.HEAD_BYTES && head[0] == PartsForm.TAG
                ? numbers(head).getInt(1)
                : 0;
    }

    private static ByteBuffer numbers(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
