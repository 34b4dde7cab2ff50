package io.akkord.bag;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.internal.file.Avro;
import io.akkord.bag.internal.file.Format;
import io.akkord.bag.internal.file.JsonDocuments;
import io.akkord.bag.internal.file.JsonLines;
import io.akkord.bag.internal.file.RecordType;
import io.akkord.bag.internal.file.TextLines;
import io.akkord.bag.internal.file.WholeFiles;
import io.akkord.bag.internal.plan.BagPlanner;
import io.akkord.bag.value.FileBytes;
import io.akkord.storage.Storage;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Creates {@linkplain Bag bags} from files, collections and tasks. This class is the entry point of the bag API.
 * Instances are immutable and thread-safe.
 *
 * <pre>{@code
 * List<Pair<String, Long>> top = Bags.in(akkord)
 *         .lines("logs")
 *         .flatMap(line -> List.of(line.split(" ")))
 *         .frequencies()
 *         .topK(5, Pair::second);
 * }</pre>
 *
 * <p>A {@code pattern} parameter is the path or URL of a file or directory, and may contain the wildcards of
 * {@link Storage#list}. The workers list and read the files again for each action. If a file cannot be read, the action
 * fails with an {@link java.io.IOException} as the cause.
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

    /**
     * Returns a factory with default settings whose bags run in the given session.
     *
     * @param session the session, which must stay open until the last action has finished
     */
    public static Bags in(Session session) {
        return new Bags(session, PARTITION_BYTES, Long.MAX_VALUE);
    }

    /**
     * Returns a copy that splits large files and combines small files into partitions of about the given size. The
     * default is 32 MiB.
     *
     * @param bytes the target input size of one task; a smaller size creates more tasks, but compressed text files are
     *     never split
     * @throws IllegalArgumentException if the size is not positive
     */
    public Bags withPartitionBytes(long bytes) {
        requireAtLeast(1, bytes, "size of a partition");
        return new Bags(session, bytes, spillBytes);
    }

    /**
     * Returns a copy in which each task buffer spills to disk at the given size, even if the worker would allow more.
     * Use this to leave more heap for your own functions.
     *
     * @param bytes the buffer size in bytes; by default, only {@code akkord.worker.working-memory} limits the buffers
     * @throws IllegalArgumentException if the size is not positive
     */
    public Bags withSpillBytes(long bytes) {
        requireAtLeast(1, bytes, "size of a buffer");
        return new Bags(session, partitionBytes, bytes);
    }

    /**
     * Returns a bag with the lines of text files, without their LF, CRLF or CR terminators. The files may be
     * compressed. They must be UTF-8, unless a byte order mark selects UTF-16 or UTF-32.
     *
     * <p>This method corresponds to {@code textFile} in Spark and {@code read_text} in Dask. A large file is split into
     * partitions, unless it is compressed or has an encoding such as UTF-16.
     *
     * @param pattern the path or URL of a file or directory, optionally with wildcards; the files are not read until an
     *     action runs
     * @see #withPartitionBytes
     */
    public Bag<String> lines(String pattern) {
        return read(pattern, new TextLines(Optional.empty()));
    }

    /**
     * Reads lines like {@link #lines(String)}, using the given encoding for files without a byte order mark.
     *
     * @param pattern the path or URL of a file or directory, optionally with wildcards; the files are not read until an
     *     action runs
     * @param charset the encoding; bytes that cannot be decoded fail the action with the file name and line
     */
    public Bag<String> lines(String pattern, Charset charset) {
        return read(pattern, new TextLines(Optional.of(charset.name())));
    }

    /**
     * Returns a bag with one record for each non-blank line of JSON Lines files.
     *
     * <p>Values are not coerced, so the string {@code "7"} is not a valid {@code int}. A field may be missing only if
     * its component is an {@link java.util.Optional}, and fields without a component are ignored. Names are matched as
     * in tables, so {@code coupon_code} fills {@code couponCode}.
     *
     * <pre>{@code
     * record Purchase(String item, int quantity, Optional<String> couponCode) {}
     *
     * Bag<Purchase> purchases = Bags.in(akkord).jsonLines("purchases", Purchase.class);
     * }</pre>
     *
     * @param pattern the path or URL of a file or directory, optionally with wildcards; the files are not read until an
     *     action runs
     * @param type a record class, or {@code Map.class}
     */
    public <T> Bag<T> jsonLines(String pattern, Class<T> type) {
        return read(pattern, new JsonLines<>(RecordType.of(type), Optional.empty()));
    }

    /**
     * Returns a bag with the elements of each JSON file's top-level array, or with its top-level values if the file is
     * not an array. Values are converted as in {@link #jsonLines}. A single task reads each file.
     *
     * @param pattern the path or URL of a file or directory, optionally with wildcards; the files are not read until an
     *     action runs
     * @param type a record class, or {@code Map.class}
     */
    public <T> Bag<T> json(String pattern, Class<T> type) {
        return read(pattern, new JsonDocuments<>(RecordType.of(type), Optional.empty()));
    }

    /**
     * Returns a bag with the records of Avro container files, converted as in {@link #jsonLines}. The workers need
     * {@code org.apache.avro:avro}.
     *
     * @param pattern the path or URL of a file or directory, optionally with wildcards; the files are not read until an
     *     action runs
     * @param type a record class, or {@code Map.class}
     */
    public <T> Bag<T> avro(String pattern, Class<T> type) {
        return read(pattern, new Avro<>(RecordType.of(type)));
    }

    /**
     * Returns a bag with one record per file, containing the file's URL and its stored bytes.
     *
     * <p>Files are never split. Each file is limited to an eighth of the worker's heap divided by the worker's slots.
     *
     * @param pattern the path or URL of a file or directory, optionally with wildcards; the files are not read until an
     *     action runs
     */
    public Bag<FileBytes> files(String pattern) {
        return read(pattern, new WholeFiles());
    }

    /**
     * Returns a bag of the given records in at most 16 partitions. The records are serialized and sent with the graph.
     *
     * @param records the records in bag order, which may include null; later changes to the collection itself do not
     *     affect the bag
     */
    public <T> Bag<T> of(Collection<? extends T> records) {
        return of(records, LIST_PARTITIONS);
    }

    /**
     * Returns a bag of the given records in at most the given number of partitions.
     *
     * @param records the records in bag order, which may include null; later changes to the collection itself do not
     *     affect the bag
     * @param partitions the maximum number of partitions, each of which holds consecutive records
     * @throws IllegalArgumentException if the number of partitions is not positive
     */
    public <T> Bag<T> of(Collection<? extends T> records, int partitions) {
        requireAtLeast(1, partitions, "number of partitions");
        List<T> all = new ArrayList<>(records);
        return fromPartitions(BagPlanner.chunks(all, (all.size() - 1) / partitions + 1).stream()
                .map(chunk -> chunk.stream().toList())
                .map(Task::literal)
                .toList());
    }

    /**
     * Returns a bag in which each task supplies one partition. This is the inverse of {@link Bag#partitions()}.
     *
     * <p>Use this method for a custom source, such as one database query per partition. Mark tasks that read changing
     * data with {@link Task#impure()}.
     *
     * @param partitions the tasks in bag order, which run as part of each action
     */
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
            throw new IllegalArgumentException("the " + what + " is " + value + "; it must be at least " + least);
        }
    }
}
