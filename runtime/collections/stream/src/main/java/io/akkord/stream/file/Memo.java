package io.akkord.stream.file;

import io.akkord.stream.connect.Range;
import java.io.IOException;
import java.util.Arrays;

/**
 * What a stream remembers of a file. The text has four lines. If the third has only the version of the file, nothing but
 * its head is known.
 *
 * @param ready the offset up to which the file can be read at once
 * @param dueMillis when the rest can be read if the file does not change, or {@link #UNTIMED}
 * @param original the split of which this file may be a copy, or the empty string
 */
record Memo(
        String name, LogFile.Stamp stamp, Fingerprint content, Kind kind, long ready, long dueMillis, String original) {

    /** Marks the memo of a survey without a clock, which has not entered subfolders either. */
    static final long UNTIMED = Long.MAX_VALUE;

    private static final int FIELDS = 10;

    /** The names are stored. */
    enum Kind {
        /** The file has not changed since it was found. */
        NEW,
        /** The file was seen to grow, as a log does. */
        GROWN,
        /** The file was rotated away, is compressed, or lies in a bucket. */
        CLOSED,
        /** The file is a copy made by a rotation, and is not read. */
        COPY,
        /** The file cannot be decompressed yet. */
        BROKEN,
        /** The split was a placeholder, and no longer stands for a file. */
        VOID
    }

    static Memo of(Range range) {
        String[] lines = range.memo().split("\n", 4);
        int headBytes = Integer.parseInt(lines[0]);
        long headSum = Long.parseLong(lines[1]);
        String[] fields = lines[2].split(" ", FIELDS);
        if (fields.length < FIELDS) {
            Fingerprint head = new Fingerprint(headBytes, headSum, 0, range.end(), Fingerprint.UNKNOWN);
            return new Memo(lines[3], new LogFile.Stamp(-1, lines[2], ""), head, Kind.NEW, range.end(), UNTIMED, "");
        }
        long[] numbers = Arrays.stream(fields, 0, 6).mapToLong(Long::parseLong).toArray();
        return new Memo(
                lines[3],
                new LogFile.Stamp(numbers[5], fields[9], fields[8]),
                new Fingerprint(headBytes, headSum, numbers[0], numbers[1], numbers[2]),
                Kind.valueOf(fields[6]),
                numbers[3],
                numbers[4],
                fields[7]);
    }

    String text() {
        return content.headBytes() + "\n" + content.headSum() + "\n"
                + content.start() + " " + content.length() + " " + content.tailSum() + " " + ready + " " + dueMillis
                + " " + stamp.size() + " " + kind + " " + original + " " + stamp.inode() + " " + stamp.version() + "\n"
                + name;
    }

    Memo voided() {
        return new Memo(name, stamp, Fingerprint.EMPTY, Kind.VOID, 0, 0, "");
    }

    /** Whether the file is unchanged since this memo was made. */
    boolean describes(LogFile file) {
        return name.equals(file.name()) && stamp.equals(file.stamp());
    }

    /** Whether the file has the content that was seen, and perhaps more. */
    boolean isFoundIn(LogFile file) throws IOException {
        return describes(file) || (file.damage().isEmpty() && content.begins(file));
    }
}
