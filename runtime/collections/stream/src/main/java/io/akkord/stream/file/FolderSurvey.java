package io.akkord.stream.file;

import io.akkord.stream.connect.Range;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.UUID;

/** One look at a folder: finds the file of each split, wherever rotation has put it, and those that are new. For one thread. */
final class FolderSurvey {

    /** Each batch decompresses a file from its begin, so it takes more of it. */
    private static final int COMPRESSED_SHARES = 16;

    private static final long LEAST_SHARE = 1024;

    /** A split with all that is there of it. */
    private record Found(String split, LogFile file, long from, long end, String memo) {}

    private final Map<String, LogFile> unclaimed = new TreeMap<>();
    private final Map<String, byte[]> heads = new HashMap<>();
    private final List<Found> found = new ArrayList<>();
    private final boolean isFinal;

    FolderSurvey(List<LogFile> files, boolean isFinal) {
        files.forEach(file -> unclaimed.put(file.name(), file));
        this.isFinal = isFinal;
    }

    List<Range> next(Map<String, Range> last, long mostBytes) throws IOException {
        List<Range> moved = new ArrayList<>();
        for (Range range : last.values()) {
            if (!isInPlace(range)) {
                moved.add(range);
            }
        }
        for (Range range : moved) {
            findMoved(range);
        }
        for (LogFile file : List.copyOf(unclaimed.values())) {
            if (head(file).length > 0 && !isCopy(file)) {
                claim(UUID.randomUUID().toString(), file, 0);
            }
        }
        long behind = found.stream().filter(each -> each.end() > each.from()).count();
        List<Range> ranges = new ArrayList<>();
        for (Found each : found) {
            ranges.add(cut(each, Math.max(LEAST_SHARE, mostBytes / Math.max(1, behind))));
        }
        return ranges;
    }

    private boolean isInPlace(Range range) throws IOException {
        Memo memo = Memo.parse(range.memo());
        LogFile file = unclaimed.get(memo.name());
        if (file != null && file.version().equals(memo.version()) && (!isFinal || file.isCompressed())) {
            unclaimed.remove(file.name());
            found.add(new Found(range.split(), file, range.to(), range.end(), range.memo()));
            return true;
        }
        return file != null && memo.begins(head(file)) && claim(range.split(), file, range.to());
    }

    private void findMoved(Range range) throws IOException {
        Memo memo = Memo.parse(range.memo());
        for (LogFile file : List.copyOf(unclaimed.values())) {
            if (memo.begins(head(file)) && claim(range.split(), file, range.to())) {
                return;
            }
        }
    }

    /** False if it is shorter than what was read of the split, or is still being compressed. */
    private boolean claim(String split, LogFile file, long from) throws IOException {
        OptionalLong length = whileWritten(file, () -> OptionalLong.of(file.length()), OptionalLong.empty());
        if (length.isEmpty() || length.getAsLong() < from) {
            return false;
        }
        long end = file.isCompressed() || isFinal ? length.getAsLong() : file.lastLineEnd(from);
        unclaimed.remove(file.name());
        found.add(new Found(split, file, from, end, Memo.of(file, head(file)).text()));
        return true;
    }

    /** Rotation copies and compresses {@code a.log} to {@code a.log.1} or {@code a.log-2027}, and only then removes or empties it. */
    private boolean isCopy(LogFile file) throws IOException {
        for (Found other : found) {
            String name = other.file().name();
            boolean isNamedAfter =
                    file.name().startsWith(name + ".") || file.name().startsWith(name + "-");
            if (isNamedAfter && whileWritten(file, () -> file.isBeginOf(other.file()), true)) {
                return true;
            }
        }
        return false;
    }

    private byte[] head(LogFile file) throws IOException {
        byte[] head = heads.get(file.name());
        if (head == null) {
            head = whileWritten(file, file::head, new byte[0]);
            heads.put(file.name(), head);
        }
        return head;
    }

    private interface Look<T> {
        T take() throws IOException;
    }

    /** A compressed file that breaks off is waited for, unless nothing is. */
    private <T> T whileWritten(LogFile file, Look<T> look, T meanwhile) throws IOException {
        try {
            return look.take();
        } catch (IOException e) {
            if (!file.isCompressed() || e instanceof FileSystemException) {
                throw e;
            }
            if (isFinal) {
                throw new StreamException(
                        file.path() + " is damaged (" + e.getMessage() + "); mend it, or move it away", e);
            }
            return meanwhile;
        }
    }

    private static Range cut(Found each, long share) throws IOException {
        long wanted = each.from() + share * (each.file().isCompressed() ? COMPRESSED_SHARES : 1);
        long lineEnd = wanted < each.end() ? each.file().lineEndFrom(wanted, each.end()) : -1;
        return new Range(each.split(), each.from(), lineEnd < 0 ? each.end() : lineEnd, each.end(), each.memo());
    }
}
