package io.akkord.bag;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.file.Avro;
import io.akkord.bag.file.Format;
import io.akkord.bag.file.JsonDocuments;
import io.akkord.bag.file.JsonLines;
import io.akkord.bag.file.RecordType;
import io.akkord.bag.file.TextLines;
import io.akkord.bag.file.WholeFiles;
import io.akkord.bag.plan.BagPlanner;
import io.akkord.bag.value.FileBytes;
import io.akkord.storage.Storage;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Makes {@linkplain Bag bags}. Immutable, safe to share.
 *
 * <pre>{@code
 * List<Pair<String, Long>> top = Bags.in(session)
 *         .lines("logs")
 *         .flatMap(line -> List.of(line.split(" ")))
 *         .frequencies()
 *         .topK(5, Pair::second);
 * }</pre>
 *
 * <p>A pattern is a file, a folder, or a path or URL with wildcards, as {@link Storage#list} takes it. Workers list and read the files,
 * anew for each action; what is wrong with one is an {@link java.io.IOException} as the cause of that action's failure.
 */
public final class Bags {
    private static final long PARTITION_BYTES = 32 << 20;
    private static final int LIST_PARTITIONS = 16;

    private final Session session;
    private final long partitionBytes;
    private final long spillBytes;

    private Bags(Session session, long partitionBytes, long spillBytes) {
        this.session = session;
        this.partitionBytes = partitionBytes;
        this.spillBytes = spillBytes;
    }

    /** Bags whose actions run in this session. */
    public static Bags in(Session session) {
        return new Bags(session, PARTITION_BYTES, Long.MAX_VALUE);
    }

    /** Cuts and joins files to partitions of about so many bytes; 32 MiB without this. */
    public Bags withPartitionBytes(long bytes) {
        requireAtLeast(1, bytes, "size of a partition");
        return new Bags(session, bytes, spillBytes);
    }

    /** Has each buffer of a task spill at so many bytes, if the worker would allow more: for functions that need the heap themselves. */
    public Bags withSpillBytes(long bytes) {
        requireAtLeast(1, bytes, "size of a buffer");
        return new Bags(session, partitionBytes, bytes);
    }

    /**
     * The lines of text files, compressed or not, without their LF, CRLF or CR. The encoding of each file is detected as for tables: UTF-8,
     * UTF-16 or, with a warning in the worker's log, windows-1252.
     */
    public Bag<String> lines(String pattern) {
        return lines(pattern, UTF_8);
    }

    /** As {@link #lines(String)}, with another encoding than UTF-8 for files without a byte order mark. */
    public Bag<String> lines(String pattern, Charset charset) {
        return read(pattern, new TextLines(charset.name()));
    }

    /**
     * A record for each line that is not blank. No value is converted to fit; a component may be missing only if it is an {@link
     * java.util.Optional}; fields that the type does not have are left out. Names match as in tables, so {@code coupon_code} fills
     * {@code couponCode}.
     *
     * @param type a record, or {@code Map.class}
     */
    public <T> Bag<T> jsonLines(String pattern, Class<T> type) {
        return read(pattern, new JsonLines<>(RecordType.of(type)));
    }

    /** The elements of JSON files that hold an array, and the values of others, by the rules of {@link #jsonLines}. No file is cut. */
    public <T> Bag<T> json(String pattern, Class<T> type) {
        return read(pattern, new JsonDocuments<>(RecordType.of(type)));
    }

    /** The records of Avro container files, by the rules of {@link #jsonLines}. Workers need {@code org.apache.avro:avro}. */
    public <T> Bag<T> avro(String pattern, Class<T> type) {
        return read(pattern, new Avro<>(RecordType.of(type)));
    }

    /** A record for each file. */
    public Bag<FileBytes> files(String pattern) {
        return read(pattern, new WholeFiles());
    }

    /** These records, in up to 16 partitions. They travel with the graph. */
    public <T> Bag<T> of(Collection<? extends T> records) {
        return of(records, LIST_PARTITIONS);
    }

    /** These records, in up to so many partitions. */
    public <T> Bag<T> of(Collection<? extends T> records, int partitions) {
        requireAtLeast(1, partitions, "number of partitions");
        List<T> all = new ArrayList<>(records);
        return fromPartitions(BagPlanner.chunks(all, (all.size() - 1) / partitions + 1).stream()
                .map(Task::literal)
                .toList());
    }

    /** The records that tasks give, a partition for each. {@link Bag#partitions()} is the way back. */
    public <T> Bag<T> fromPartitions(List<Task<List<T>>> partitions) {
        List<Task<List<T>>> lists = List.copyOf(partitions);
        return new Bag<>(this, planner -> planner.lists(lists, 1));
    }

    private <T> Bag<T> read(String pattern, Format<T> format) {
        String absolute = Storage.absolute(pattern);
        return new Bag<>(this, planner -> planner.files(absolute, format, partitionBytes));
    }

    Session session() {
        return session;
    }

    BagPlanner planner(boolean checkpoints) {
        return new BagPlanner(session, spillBytes, checkpoints);
    }

    static void requireAtLeast(long least, long value, String what) {
        if (value < least) {
            throw new IllegalArgumentException("the " + what + " is " + value + "; give at least " + least);
        }
    }
}
