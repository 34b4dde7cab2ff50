package io.akkord.table.internal.source.parquet;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.source.thrift.Thrift;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.parquet.format.FileMetaData;
import org.apache.parquet.format.KeyValue;
import org.apache.parquet.format.SchemaElement;

/**
 * What a Parquet file says about itself. It is read here before native code sees the file, so that what could end a worker is
 * refused.
 *
 * @param tail the last bytes of the file, which may begin before the footer
 * @param metadata without its rows
 */
record Footer(ByteBuffer tail, FileMetaData metadata, SchemaNode root, List<RowGroup> rowGroups) {
    private static final int MAX_BYTES = 64 << 20;
    private static final int LIKELY_BYTES = 32 << 10;
    private static final int TRAILER_BYTES = 8;

    /** A task seldom needs all columns, so a partition may decode to so many times its nominal size. */
    private static final int MOST_EXPANSION = 3;

    record RowGroup(long firstRow, long rows, List<ColumnChunk> chunks) {
        long bytes() {
            return chunks.stream().mapToLong(ColumnChunk::plainBytes).sum();
        }

        /** How many bytes of a partition it takes. */
        long weight() {
            return Math.max(
                    bytes(),
                    chunks.stream().mapToLong(ColumnChunk::decodedBytes).sum() / MOST_EXPANSION);
        }

        long endRow() {
            return firstRow + rows;
        }

        org.apache.parquet.format.RowGroup inCopy(List<org.apache.parquet.format.ColumnChunk> copied) {
            return new org.apache.parquet.format.RowGroup(copied, bytes(), rows);
        }
    }

    long rows() {
        return rowGroups.stream().mapToLong(RowGroup::rows).sum();
    }

    boolean hasBrotli() {
        return rowGroups.stream().flatMap(group -> group.chunks.stream()).anyMatch(ColumnChunk::isBrotli);
    }

    /** Returns the numbers of the leaves that are known to have no value in any row. */
    BitSet leavesWithoutValues() {
        BitSet leaves = new BitSet();
        IntStream.range(0, root.endLeaf())
                .filter(leaf -> rowGroups.stream()
                        .allMatch(group -> group.chunks.get(leaf).hasNoValues()))
                .forEach(leaves::set);
        return leaves;
    }

    /** Files for which this is equal have the same columns. */
    List<Object> schemaKey() {
        return List.of(metadata.schema, durationScales());
    }

    /** Returns all that the engine derives the columns from, which is the footer without its rows. */
    String withoutRows() {
        return new String(Thrift.toBytes(metadata), StandardCharsets.ISO_8859_1);
    }

    /** By the numbers of the leaves that are durations, the decimal places of a second that they count. */
    Map<Integer, Integer> durationScales() {
        return keyValues()
                .filter(entry -> entry.isSetValue() && entry.key.equals("ARROW:schema"))
                .findFirst()
                .map(entry ->
                        ArrowSchema.durationScales(entry.value, root.leaves().size()))
                .orElse(Map.of());
    }

    /** Spark is the usual writer of INT96 timestamps, and its own have only microseconds. */
    boolean mayHaveInt96Nanoseconds() {
        return root.flattened().anyMatch(SchemaNode::isInt96)
                && keyValues().noneMatch(entry -> entry.key.startsWith("org.apache.spark."));
    }

    private Stream<KeyValue> keyValues() {
        return metadata.isSetKey_value_metadata() ? metadata.key_value_metadata.stream() : Stream.empty();
    }

    /** Returns the stretches of adjacent row groups that are wanted. */
    List<List<RowGroup>> runs(Predicate<RowGroup> isWanted) {
        List<List<RowGroup>> runs = new ArrayList<>();
        int start = 0;
        for (int i = 0; i <= rowGroups.size(); i++) {
            if (i == rowGroups.size() || !isWanted.test(rowGroups.get(i))) {
                runs.add(rowGroups.subList(start, i));
                start = i + 1;
            }
        }
        runs.removeIf(List::isEmpty);
        return runs;
    }

    byte[] inCopy(List<SchemaElement> schema, List<org.apache.parquet.format.RowGroup> groups, long rows) {
        return Thrift.toBytes(
                metadata.deepCopy().setSchema(schema).setNum_rows(rows).setRow_groups(groups));
    }

    static Footer read(Storage storage, StoredFile file) throws IOException {
        try {
            ByteBuffer tail = tail(storage, file);
            int bytes = tail.getInt(tail.limit() - TRAILER_BYTES) + TRAILER_BYTES;
            FileMetaData metadata = Thrift.read(new FileMetaData(), tail.slice(tail.limit() - bytes, bytes));
            dropUnknownUnions(metadata);
            SchemaNode root = SchemaNode.read(metadata.schema.iterator());
            List<RowGroup> groups = rowGroups(metadata, root.leaves().size(), file.size() - bytes);
            return new Footer(tail, metadata.setNum_rows(0).setRow_groups(List.of()), root, groups);
        } catch (IllegalArgumentException | NoSuchElementException e) {
            throw new TableException(
                    FileSet.shown(file) + " is damaged: its footer does not describe it; copy or write it again", e);
        } catch (TableException e) {
            throw new TableException(FileSet.shown(file) + " " + e.getMessage());
        }
    }

    /** A logical type or an order from a later version of the format is read as an empty union, which could not be written to a copy. */
    private static void dropUnknownUnions(FileMetaData metadata) {
        metadata.schema.stream()
                .filter(element -> element.isSetLogicalType() && !element.logicalType.isSet())
                .forEach(SchemaElement::unsetLogicalType);
        if (metadata.isSetColumn_orders() && !metadata.column_orders.stream().allMatch(order -> order.isSet())) {
            metadata.unsetColumn_orders();
        }
    }

    private static ByteBuffer tail(Storage storage, StoredFile file) throws IOException {
        ByteBuffer end = last(LIKELY_BYTES, storage, file);
        String magic = end.limit() < TRAILER_BYTES
                ? ""
                : StandardCharsets.ISO_8859_1
                        .decode(end.slice(end.limit() - 4, 4))
                        .toString();
        if (!magic.equals("PAR1")) {
            throw new TableException(
                    magic.equals("PARE")
                            ? "is encrypted; write it without encryption"
                            : "has no Parquet footer after its " + file.size()
                                    + " bytes: it is truncated, still being written, or of another format");
        }
        long bytes = Integer.toUnsignedLong(end.getInt(end.limit() - TRAILER_BYTES)) + TRAILER_BYTES;
        if (bytes > file.size()) {
            throw new IllegalArgumentException("the footer is longer than the file");
        }
        if (bytes > MAX_BYTES) {
            throw new TableException("has a footer of " + bytes + " bytes, and " + MAX_BYTES
                    + " are the limit; write it as several files");
        }
        return bytes <= end.limit() ? end : last((int) bytes, storage, file);
    }

    private static ByteBuffer last(int bytes, Storage storage, StoredFile file) throws IOException {
        return ByteBuffer.wrap(storage.read(file, Math.max(0, file.size() - bytes), bytes))
                .order(ByteOrder.LITTLE_ENDIAN);
    }

    private static List<RowGroup> rowGroups(FileMetaData metadata, int leaves, long footerStart) {
        List<RowGroup> groups = new ArrayList<>();
        long firstRow = 0;
        for (var group : metadata.row_groups) {
            long rows = group.num_rows;
            List<ColumnChunk> chunks = group.columns.stream()
                    .map(chunk -> ColumnChunk.of(chunk.meta_data))
                    .toList();
            if (rows < 0
                    || chunks.size() != leaves
                    || !chunks.stream().allMatch(chunk -> chunk.data().isBefore(footerStart))) {
                throw new IllegalArgumentException("row group " + groups.size() + " is not in the file");
            }
            if (rows > 0) {
                groups.add(new RowGroup(firstRow, rows, chunks));
            }
            firstRow += rows;
        }
        return groups;
    }
}
