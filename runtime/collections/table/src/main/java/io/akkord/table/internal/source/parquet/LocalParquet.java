package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.schema.TableException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.apache.parquet.format.RowGroup;

/**
 * Gives DuckDB a path for a file: its own, or that of a sparse copy. A copy has only the chunks that will be read, and a footer with only
 * their row groups. An instance collects copies, and then fetches the bytes of all of them concurrently.
 */
final class LocalParquet {
    /** A request costs more than so many bytes between two ranges. */
    private static final int GAP_BYTES = 64 << 10;

    private static final Pattern GLOB = Pattern.compile("[*?\\[]");
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);

    /**
     * A part of a file.
     *
     * @param leaves the numbers of the chunks that are read of each row group
     * @param asBytes the leaves with wide decimals, which the engine is to read as bytes
     */
    record Excerpt(StoredFile file, Footer footer, List<Footer.RowGroup> groups, BitSet leaves, BitSet asBytes) {}

    private record Transfer(Excerpt from, ColumnChunk.Range range, Path to) {}

    private final Storage storage = Storage.guarded();
    private final Workspace workspace;
    private final Map<Path, Excerpt> copies = new LinkedHashMap<>();

    LocalParquet(Workspace workspace) {
        this.workspace = workspace;
    }

    /** The file itself, unless it is elsewhere, or DuckDB would take its name for a pattern. */
    static Optional<Path> inPlace(Storage storage, StoredFile file) throws IOException {
        return storage.localPath(file)
                .filter(path -> !GLOB.matcher(path.toString()).find());
    }

    /** Returns the file itself if DuckDB can read it there. The task fails if the file changes before it ends. */
    Optional<Path> use(StoredFile file) throws IOException {
        Optional<Path> local = inPlace(storage, file);
        local.ifPresent(any -> workspace.onClose(() -> storage.requireUnchanged(file)));
        return local;
    }

    /** Returns the path of a copy that is complete after {@link #fetch}, and goes with the workspace. */
    Path copy(Excerpt excerpt) throws IOException {
        Path path = workspace.newFile(".parquet");
        Files.write(path, MAGIC, StandardOpenOption.CREATE_NEW, StandardOpenOption.SPARSE);
        copies.put(path, excerpt);
        return path;
    }

    void fetch() throws IOException {
        List<Transfer> transfers = new ArrayList<>();
        copies.forEach((path, excerpt) -> joined(excerpt.groups.stream()
                        .flatMap(group -> excerpt.leaves.stream()
                                .mapToObj(leaf -> group.chunks().get(leaf).data()))
                        .toList())
                .forEach(range -> transfers.add(new Transfer(excerpt, range, path))));
        Concurrently.map(transfers, this::transfer);
        for (Map.Entry<Path, Excerpt> copy : copies.entrySet()) {
            finish(copy.getKey(), copy.getValue());
        }
        copies.clear();
    }

    private long transfer(Transfer transfer) throws IOException {
        StoredFile file = transfer.from.file;
        ByteBuffer tail = transfer.from.footer.tail();
        long from = transfer.range.from();
        long length = transfer.range.to() - from;
        long inTail = from - (file.size() - tail.limit());
        try (FileChannel out = FileChannel.open(transfer.to, StandardOpenOption.WRITE);
                InputStream in = inTail >= 0
                        ? new ByteArrayInputStream(tail.array(), tail.arrayOffset() + (int) inTail, (int) length)
                        : storage.open(file, from, length)) {
            return in.transferTo(Channels.newOutputStream(out.position(from)));
        }
    }

    /** Appends the decompressed chunks of Brotli, and the footer. */
    private static void finish(Path path, Excerpt excerpt) throws IOException {
        try (FileChannel copy = FileChannel.open(path, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            copy.position(excerpt.groups.isEmpty() ? MAGIC.length : excerpt.file.size());
            List<RowGroup> groups = new ArrayList<>();
            for (Footer.RowGroup group : excerpt.groups) {
                List<org.apache.parquet.format.ColumnChunk> chunks = new ArrayList<>();
                for (ColumnChunk chunk : group.chunks()) {
                    int leaf = chunks.size();
                    chunks.add(chunk.inCopy(
                            chunk.isBrotli() && excerpt.leaves.get(leaf)
                                    ? decompress(chunk.data(), copy, excerpt.file)
                                    : chunk.data(),
                            !excerpt.asBytes.get(leaf)));
                }
                groups.add(group.inCopy(chunks));
            }
            byte[] footer = excerpt.footer.inCopy(
                    excerpt.footer
                            .root()
                            .flattened()
                            .map(node -> node.inCopy(node.isWideDecimal() && excerpt.asBytes.get(node.leaf())))
                            .toList(),
                    groups,
                    excerpt.groups.stream().mapToLong(Footer.RowGroup::rows).sum());
            Channels.newOutputStream(copy)
                    .write(ByteBuffer.allocate(footer.length + Integer.BYTES + MAGIC.length)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .put(footer)
                            .putInt(footer.length)
                            .put(MAGIC)
                            .array());
        }
    }

    private static ColumnChunk.Range decompress(ColumnChunk.Range pages, FileChannel copy, StoredFile file)
            throws IOException {
        long start = copy.position();
        try {
            byte[] compressed = Channels.newInputStream(copy.position(pages.from()))
                    .readNBytes(Math.toIntExact(pages.to() - pages.from()));
            BrotliPages.decompress(compressed, Channels.newOutputStream(copy.position(start)));
        } catch (IOException | IllegalArgumentException | BufferUnderflowException | ArithmeticException e) {
            throw new TableException(
                    FileSet.shown(file) + " has a column that cannot be decompressed: " + e.getMessage(), e);
        }
        return new ColumnChunk.Range(start, copy.position());
    }

    private static List<ColumnChunk.Range> joined(List<ColumnChunk.Range> ranges) {
        Deque<ColumnChunk.Range> joined = new ArrayDeque<>();
        ranges.stream()
                .filter(range -> range.from() < range.to())
                .sorted(Comparator.comparingLong(ColumnChunk.Range::from))
                .forEachOrdered(next -> {
                    ColumnChunk.Range last =
                            !joined.isEmpty() && next.from() <= joined.getLast().to() + GAP_BYTES
                                    ? joined.removeLast()
                                    : next;
                    joined.add(new ColumnChunk.Range(last.from(), Math.max(last.to(), next.to())));
                });
        return List.copyOf(joined);
    }
}
