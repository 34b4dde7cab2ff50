package io.akkord.stream.inbox;

import io.akkord.api.internal.scratch.Fsync;
import io.akkord.storage.Storage;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.source.UntimedSurvey;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the records of an {@link Inbox} as a stream source, in the order in which they were appended. Offsets are
 * measured in bytes. This class is thread-safe.
 *
 * @param folder the directory of the inbox
 */
public record Segments(String folder) implements Source {

    private static final String SPLIT = "inbox";
    private static final long BATCH_BYTES = 8 << 20;

    /**
     * Returns a source for the inbox in the given directory.
     *
     * @param folder a directory that all workers share and allow in {@code akkord.files.allow}
     */
    public static Segments in(String folder) {
        return new Segments(Storage.absolute(folder));
    }

    @Override
    public String name() {
        return "inbox " + folder;
    }

    @Override
    public String describe(Range range) {
        return name();
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return survey(new UntimedSurvey(last, isFinal));
    }

    /**
     * Returns the next range of the inbox. After an accepted data loss, the remaining records are reported as a new
     * split.
     */
    @Override
    public List<Range> survey(Survey survey) throws IOException {
        List<Segment> segments = segments();
        Range last = survey.last().values().stream()
                .max(Comparator.comparing(Range::split))
                .orElse(null);
        if (last == null) {
            return List.of(first(SPLIT, segments.getFirst(), segments));
        }
        boolean isReplaced = isReplaced(last, segments);
        Optional<Range> next = isReplaced ? Optional.empty() : next(last.split(), last.to(), segments);
        if (next.isPresent()) {
            return List.of(next.get());
        }
        Optional<Segment> later = segments.stream()
                .filter(each -> !isReplaced && each.first() > last.to())
                .findFirst();
        survey.lost(loss(last.to())
                + (later.isPresent()
                        ? ""
                        : ". It seems to have been replaced, and would be read from its oldest record"));
        survey.idle(last.split());
        return List.of(
                new Range(last.split(), last.to(), last.to(), last.to(), last.memo()),
                first(last.split() + "+", later.orElse(segments.getFirst()), segments));
    }

    private static Range first(String split, Segment segment, List<Segment> segments) throws IOException {
        long from = segment.first();
        return next(split, from, segments).orElse(new Range(split, from, from, from + 1, ""));
    }

    /** Returns nothing if the records at that offset are gone. */
    private static Optional<Range> next(String split, long from, List<Segment> segments) throws IOException {
        Segment segment = holding(from, segments).orElse(null);
        if (segment == null) {
            return Optional.empty();
        }
        Segment newest = segments.getLast();
        long to = segment.end(from, from + BATCH_BYTES);
        if (to > from) {
            // What the journal is about to name has to outlast a loss of power.
            Fsync.file(segment.path());
        } else if (!segment.equals(newest)) {
            return Optional.empty();
        }
        boolean isAll = segment.equals(newest) && to < from + BATCH_BYTES;
        long end = isAll ? to : newest.first() + Files.size(newest.path());
        return Optional.of(new Range(split, from, to, end, to > segment.first() ? memo(segment, to) : ""));
    }

    /** The checksum of the last bytes that were read tells this inbox from another one in the same folder. */
    private static String memo(Segment segment, long offset) throws IOException {
        return offset + " " + segment.checksumBefore(offset);
    }

    private static boolean isReplaced(Range range, List<Segment> segments) throws IOException {
        if (range.memo().isEmpty()) {
            return false;
        }
        long offset = Long.parseLong(range.memo().split(" ")[0]);
        Optional<Segment> segment = holding(offset - 1, segments);
        return segment.isPresent() && !memo(segment.get(), offset).equals(range.memo());
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        List<Segment> segments = segments();
        Optional<Segment> segment = holding(range.from(), segments);
        long end = range.from();
        if (segment.isPresent() && !isReplaced(range, segments)) {
            end = segment.get().walk(range.from(), range.to(), (offset, body) -> {
                while (body.hasRemaining()) {
                    long at = offset + body.position();
                    byte[] record = new byte[body.getInt()];
                    body.get(record);
                    each.accept(at, record);
                }
            });
        }
        if (end < range.to()) {
            each.lost(loss(end));
        }
    }

    private List<Segment> segments() throws IOException {
        Storage guard = Storage.guarded();
        List<Segment> segments = guard.find(Storage.resolve(folder, Inbox.LOCK)).isPresent()
                ? Segment.allIn(Path.of(folder))
                : List.of();
        if (segments.isEmpty()) {
            throw new StreamException(
                    "there is no inbox in " + folder + " on this worker; open it first, or mount it there");
        }
        return segments;
    }

    private static Optional<Segment> holding(long offset, List<Segment> segments) throws IOException {
        Segment segment = segments.stream()
                .filter(each -> each.first() <= offset)
                .reduce((older, newer) -> newer)
                .orElse(null);
        return segment == null
                        || segment.first()
                                        + Storage.guarded()
                                                .stat(segment.path().toString())
                                                .size()
                                < offset
                ? Optional.empty()
                : Optional.of(segment);
    }

    private String loss(long offset) {
        return name() + " has lost its records from offset " + offset
                + " on, which are still needed; put its files back, and start the stream again";
    }
}
