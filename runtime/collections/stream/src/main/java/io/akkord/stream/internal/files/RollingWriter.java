package io.akkord.stream.internal.files;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.ScratchFolder;
import io.akkord.storage.Storage;
import io.akkord.stream.connect.StatefulSink.Context;
import io.akkord.stream.connect.StatefulSink.State;
import io.akkord.stream.internal.files.LogEntry.Part;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * One attempt to write a batch to rolling files. It appends the records and its decisions to a {@link PendingLog}, and then carries
 * out what the log says. Of competing attempts only one can create an entry, so all publish the same files under the same names.
 *
 * <p>An entry is only created when the one before it has been carried out. The memo names the last entry that the stream has recorded,
 * and only earlier ones are deleted. A frozen attempt may create a deleted entry again, but it publishes nothing, because a later
 * entry exists. A batch costs one write, however many partitions it touches, and each record is written twice in all.
 */
public final class RollingWriter {

    /** A bucket needs the whole content in memory to create a file conditionally. */
    private static final long MOST_CONDITIONAL_BYTES = 16 << 20;

    public record Settings(
            String folder, FileFormat format, long fileBytes, long intervalMillis, Partitioning partitioning) {
        Optional<Instant> flushAt(Collection<Part> open) {
            return open.stream()
                    .map(part -> Instant.ofEpochMilli(part.openedMillis() + intervalMillis))
                    .min(Comparator.naturalOrder());
        }
    }

    private final Storage storage = Storage.guarded();
    private final Settings settings;
    private final PendingLog log;
    private long number;
    private LogEntry head = LogEntry.NONE;
    private boolean hasPublished;

    public RollingWriter(Settings settings, String series) {
        this.settings = settings;
        this.log = new PendingLog(settings.folder(), series);
    }

    /** The memo for a caller that records none. */
    public String latestMemo() throws IOException {
        return memo(log.latest());
    }

    private static String memo(long entry) {
        return entry == 0 ? "" : Long.toString(entry);
    }

    public State write(Context context, List<?> records) throws Exception {
        long recorded = context.memo().isEmpty() ? 0 : Long.parseLong(context.memo());
        number = recorded == 0 ? log.latest() : recorded;
        head = log.header(number);
        // A sink that does not roll may have written this batch before the program was changed.
        boolean isWritten =
                recorded == 0 && exists(OutputFiles.ofBatch(settings.folder(), context.batch(), settings.format()));
        do {
            catchUp();
        } while (append(context, isWritten || head.batch() >= context.batch().number() ? List.of() : records));
        if (hasPublished || context.isLast()) {
            cleanUp(recorded, context.isLast());
        }
        return new State(
                memo(number),
                settings.flushAt(head.open()),
                head.incomplete().values().stream()
                        .min(Comparator.naturalOrder())
                        .map(Instant::ofEpochMilli));
    }

    /** Moves to the end of the log, and carries out the last entry. */
    private void catchUp() throws Exception {
        while (true) {
            if (log.has(number + 1)) {
                hasPublished |= head.publishes();
                head = log.header(++number);
            } else if (head.publishes()) {
                publish();
                log.append(number + 1, head.published(), List.of());
            } else {
                return;
            }
        }
    }

    /** Returns false if there is nothing left to do for the batch. */
    private boolean append(Context context, List<?> records) throws Exception {
        if (head.batch() > context.batch().number()) {
            return false;
        }
        RollingPlan plan =
                new RollingPlan(settings, context, head, settings.format().fitting(records));
        LogEntry entry = plan.entry(number + 1, records);
        if (records.isEmpty() && !entry.publishes()) {
            return false;
        }
        if (log.append(number + 1, entry, plan.lines())) {
            number++;
            head = entry;
        }
        return true;
    }

    private void publish() throws Exception {
        requireNotOvertaken();
        Path scratch = Files.createTempDirectory(WorkerEnvironment.current().scratch(), "parts");
        try {
            Map<String, Path> lines = new HashMap<>();
            for (Part part : head.closed()) {
                lines.put(part.path(), Files.createFile(scratch.resolve(Integer.toString(lines.size()))));
            }
            for (long entry = firstEntry(head.closed()); entry <= number; entry++) {
                log.copyLines(entry, lines);
            }
            requireNotOvertaken();
            for (Part part : head.closed()) {
                publish(part, Objects.requireNonNull(lines.get(part.path())));
            }
        } catch (StreamException e) {
            requireNotOvertaken();
            throw e;
        } finally {
            ScratchFolder.delete(scratch);
        }
        for (String partition : head.complete()) {
            storage.write(Storage.resolve(settings.folder(), partition + "_SUCCESS"), out -> {});
        }
    }

    private void publish(Part part, Path lines) throws Exception {
        String url = Storage.resolve(settings.folder(), part.path());
        if (Files.size(lines) != part.bytes()) {
            throw new StreamException(
                    "the pending records of " + url + " are damaged; restore .akkord-pending from a backup");
        }
        if (!Storage.isUrl(url) || part.bytes() <= MOST_CONDITIONAL_BYTES) {
            OutputFiles.create(url, settings.format().convert(lines, part.schema()));
        } else if (!exists(url)) {
            storage.write(url, settings.format().convert(lines, part.schema()));
        }
    }

    private void requireNotOvertaken() throws IOException {
        if (log.latest() > number) {
            throw new IOException("another attempt has written this batch to " + settings.folder());
        }
    }

    /** A repeated attempt begins at the recorded entry, so from there on entries lose at most their lines. */
    private void cleanUp(long recorded, boolean isLast) throws IOException {
        long needed = firstEntry(head.open());
        for (long entry : log.numbers()) {
            if (entry < Math.min(needed, recorded)) {
                log.delete(entry);
            } else if (entry < needed && isLast) {
                log.strip(entry);
            }
        }
    }

    private long firstEntry(List<Part> parts) {
        return parts.stream().mapToLong(Part::firstEntry).min().orElse(number);
    }

    private boolean exists(String url) throws IOException {
        return storage.find(url).isPresent();
    }
}
