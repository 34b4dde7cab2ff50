package io.akkord.table.internal.shuffle;

import io.akkord.api.internal.bytes.Varints;
import io.akkord.table.internal.source.staging.PlainParquet;
import java.nio.ByteBuffer;
import java.util.List;

/** Turns the entries of {@link BucketRows} into a plain Parquet page, one row at a time. */
@SuppressWarnings("ByteBufferBackingArray") // The buffers of Blocks wrap their arrays from the start.
final class LeafWriter {
    private final Leaf leaf;
    private final Levels.Encoder repetitions;
    private final Levels.Encoder definitions;
    private final Bytes values;
    private int entries;
    private int booleans;

    LeafWriter(Leaf leaf) {
        this(leaf, 0);
    }

    private LeafWriter(Leaf leaf, int expectedBytes) {
        this.values = new Bytes(expectedBytes);
        this.leaf = leaf;
        this.repetitions = new Levels.Encoder(leaf.maxRepetition());
        this.definitions = new Levels.Encoder(leaf.maxDefinition());
    }

    /** @param in its array must have eight spare bytes after its limit */
    void copyRow(ByteBuffer in) {
        int repetition = 0;
        do {
            int tag = (int) Varints.next(in);
            entries++;
            definitions.add(Math.min(tag, leaf.maxDefinition()));
            if (tag >= leaf.maxDefinition()) {
                copyValue(in, tag - leaf.maxDefinition());
            }
            if (leaf.maxRepetition() > 0) {
                repetitions.add(repetition);
                repetition = (int) Varints.next(in);
            }
        } while (repetition > 0);
    }

    private void copyValue(ByteBuffer in, int length) {
        int start = in.position();
        in.position(start + length);
        if (leaf.width() == Leaf.BIT) {
            addBit(length);
        } else if (leaf.width() <= Long.BYTES) {
            values.addWord(Bytes.lowest(Bytes.wordAt(in.array(), start), length), leaf.width());
        } else {
            values.addWord(length, leaf.width() == Leaf.VARIABLE ? Integer.BYTES : 0);
            values.add(in.array(), start, length);
        }
    }

    private void addBit(int bit) {
        if (booleans % 8 == 0) {
            values.addWord(0, 1);
        }
        values.array()[booleans / 8] |= (byte) (bit << (booleans % 8));
        booleans++;
    }

    LeafWriter forNextPage() {
        return new LeafWriter(leaf, values.size() + values.size() / 16);
    }

    PlainParquet.Page finish() {
        return new PlainParquet.Page(
                leaf.name(),
                leaf.physicalType(),
                entries,
                List.of(repetitions.finish(), definitions.finish(), values.view()));
    }
}
