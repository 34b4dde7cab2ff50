package io.akkord.stream.mqtt;

import io.akkord.api.internal.Redaction;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The received messages, in a directory or bucket. Safe for use by several threads and processes.
 *
 * <p>A segment never changes, and is named by its first offset. It is only created if that name is free, so of two
 * writers that continue the same segment one fails, and the log never forks. A reader finds each successor by its name.
 * Two levels of directories keep the listings short that find the ends of the log.
 */
record MessageLog(Storage storage, String folder) {

    private static final String ENDING = ".segment";

    /** How many offsets a name covers, on each level. */
    private static final List<Long> SPANS = List.of(10_000_000L, 10_000L, 1L);

    private static final int FILES = 2;

    /** A round waits for the deletion, so a long backlog is spread over several rounds. */
    private static final Duration LONGEST_TRIM = Duration.ofSeconds(3);

    static MessageLog of(MqttTopics source) {
        return new MessageLog(Storage.guarded(), source.log());
    }

    String label() {
        return "the MQTT log " + Redaction.address(folder);
    }

    /** Returns false if another writer has continued the log. */
    boolean append(LogSegment segment) throws IOException {
        return storage.createIfAbsent(url(segment.first(), FILES), Storage.Content.of(segment.encode()));
    }

    Optional<LogSegment> at(long first) throws IOException {
        String url = url(first, FILES);
        Optional<byte[]> bytes = bytesOf(storage, url);
        if (bytes.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(LogSegment.decode(first, bytes.get())
                .orElseThrow(() -> new StreamException(Redaction.address(url)
                        + " is damaged; replace it with an intact copy, or delete it and accept the data loss")));
    }

    static Optional<byte[]> bytesOf(Storage storage, String url) throws IOException {
        Optional<StoredFile> file = storage.find(url);
        if (file.isEmpty()) {
            return Optional.empty();
        }
        try (InputStream in = storage.open(file.get())) {
            return Optional.of(in.readAllBytes());
        }
    }

    Optional<LogSegment> newest() throws IOException {
        List<Long> last = newestOffsets(folder, 0);
        return last.isEmpty() ? Optional.empty() : Optional.of(listed(last.get(last.size() - 1)));
    }

    /** Returns the oldest segment that begins at or after an offset. */
    Optional<LogSegment> from(long offset) throws IOException {
        List<Long> next = offsetsFrom(offset, folder, 0);
        return next.isEmpty() ? Optional.empty() : Optional.of(listed(next.get(0)));
    }

    private LogSegment listed(long first) throws IOException {
        return at(first).orElseThrow(() -> new IOException(label() + " has changed while it was listed"));
    }

    void read(Range range, String split, Source.Receiver each) throws Exception {
        long offset = range.from();
        while (offset < range.to()) {
            LogSegment segment = at(offset).orElse(null);
            if (segment == null || !segment.session().logId().equals(range.split())) {
                each.lost(loss(offset));
                offset = from(offset + 1).map(LogSegment::first).orElse(range.to());
                continue;
            }
            for (int i = 0; i < segment.messages().size() && offset + i < range.to(); i++) {
                each.accept(Message.decode(split, offset + i, segment.messages().get(i)));
            }
            offset = segment.end();
        }
    }

    String loss(long offset) {
        return label() + " lacks the messages from offset " + offset
                + " on, which are still needed; put its files back, and resume the stream";
    }

    /** Deletes the oldest segments that are processed and expired. The newest one stays, because it is continued. */
    void trim(Map<String, Range> processed, Instant now, Duration retention) throws IOException {
        LogSegment newest = newest().orElse(null);
        Range range = newest == null ? null : processed.get(newest.session().logId());
        if (newest == null || range == null) {
            return;
        }
        long limit = Math.min(range.to(), newest.first());
        long begin = System.nanoTime();
        for (List<Long> oldest = offsetsFrom(0, folder, 0); !oldest.isEmpty(); oldest = offsetsFrom(0, folder, 0)) {
            for (long first : oldest) {
                if (first >= limit
                        || System.nanoTime() - begin > LONGEST_TRIM.toNanos()
                        || isKept(first, now, retention)) {
                    deleteFoldersBefore(first);
                    return;
                }
                storage.delete(url(first, FILES));
            }
        }
    }

    private boolean isKept(long first, Instant now, Duration retention) throws IOException {
        Optional<StoredFile> file = storage.find(url(first, FILES));
        Optional<Instant> written = file.isEmpty() ? Optional.empty() : storage.lastModified(file.get());
        return written.filter(time -> Duration.between(time, now).compareTo(retention) < 0)
                .isPresent();
    }

    private void deleteFoldersBefore(long oldest) throws IOException {
        for (int level = 0; level < FILES; level++) {
            for (long start : numbersIn(level == 0 ? folder : url(oldest, level - 1))) {
                if (start + SPANS.get(level) <= oldest) {
                    storage.delete(url(start, level));
                }
            }
        }
    }

    /** Returns the offsets from this one on in the first directory that has any. */
    private List<Long> offsetsFrom(long offset, String directory, int level) throws IOException {
        List<Long> starts = numbersIn(directory);
        starts.removeIf(start -> start + SPANS.get(level) <= offset);
        if (level == FILES) {
            return starts;
        }
        for (long start : starts) {
            List<Long> found = offsetsFrom(offset, url(start, level), level + 1);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    /** Returns the offsets in the last directory that has any. */
    private List<Long> newestOffsets(String directory, int level) throws IOException {
        List<Long> starts = numbersIn(directory);
        if (level == FILES) {
            return starts;
        }
        Collections.reverse(starts);
        for (long start : starts) {
            List<Long> found = newestOffsets(url(start, level), level + 1);
            if (!found.isEmpty()) {
                return found;
            }
        }
        return List.of();
    }

    private List<Long> numbersIn(String directory) throws IOException {
        List<Long> numbers = new ArrayList<>();
        for (String name : storage.names(directory)) {
            if (name.matches("\\d{18}(\\" + ENDING + ")?")) {
                numbers.add(Long.parseLong(name.replace(ENDING, "")));
            }
        }
        return numbers;
    }

    /** Returns the directory or file on a level that covers an offset. */
    private String url(long offset, int level) {
        String name = String.format(Locale.ROOT, "%018d", offset - offset % SPANS.get(level));
        return Storage.resolve(level == 0 ? folder : url(offset, level - 1), level == FILES ? name + ENDING : name);
    }
}
