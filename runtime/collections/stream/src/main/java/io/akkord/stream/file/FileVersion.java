package io.akkord.stream.file;

import io.akkord.stream.connect.Range;

/**
 * What a stream remembers of a file of {@link WholeFiles}. A settled version has the last offset of its split, which is
 * {@code end - 1}. The text is short, because it is stored for every file in the folder.
 *
 * @param token the version that the store reports
 * @param seenMillis when this version was first seen, or {@link #SETTLED} once it counts as complete
 */
record FileVersion(long size, String token, long seenMillis) {

    static final long SETTLED = -1;

    private static final String SEEN = "@";

    static FileVersion of(LogFile file, long seenMillis) {
        return new FileVersion(file.stamp().size(), file.stamp().version(), seenMillis);
    }

    static FileVersion of(Range range) {
        String memo = range.memo();
        int space = memo.indexOf(' ');
        String[] numbers = memo.substring(0, space).split(SEEN);
        return new FileVersion(
                Long.parseLong(numbers[0]),
                memo.substring(space + 1),
                numbers.length > 1 ? Long.parseLong(numbers[1]) : SETTLED);
    }

    String text() {
        return size + (isSettled() ? "" : SEEN + seenMillis) + " " + token;
    }

    boolean isSettled() {
        return seenMillis == SETTLED;
    }

    boolean describes(LogFile file) {
        return size == file.stamp().size() && token.equals(file.stamp().version());
    }
}
