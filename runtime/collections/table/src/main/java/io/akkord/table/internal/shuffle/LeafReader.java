package io.akkord.table.internal.shuffle;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.apache.parquet.format.Encoding;
import org.apache.parquet.format.PageHeader;

/** Turns a chunk of plain, uncompressed Parquet pages into the entries of {@link BucketRows}, one row at a time. */
final class LeafReader {

    private final Leaf leaf;
    private final FileWindow in;
    private Levels.Decoder repetitions = new Levels.Decoder(ByteBuffer.allocate(0), 0);
    private Levels.Decoder definitions = repetitions;
    private int leftInPage;
    private long bytesAfterPage;
    private boolean hasEnded;

    /** The unread bits of the current byte of booleans, below a leading one. */
    private int booleans;

    LeafReader(Leaf leaf, FileWindow chunk) throws IOException {
        this.leaf = leaf;
        this.in = chunk;
        this.bytesAfterPage = chunk.remaining();
        advance();
    }

    /** Reads a row of a flat column of INT32, and returns -1 for a null. */
    int nextInt() throws IOException {
        int value = definition() == leaf.maxDefinition() ? (int) in.word(Integer.BYTES) : -1;
        advance();
        return value;
    }

    void copyRow(Bytes out) throws IOException {
        int repetition;
        do {
            copyEntry(out);
            repetition = advance();
            if (leaf.maxRepetition() > 0) {
                out.addVarint(repetition);
            }
        } while (repetition > 0);
    }

    void requireEnd() throws IOException {
        require(hasEnded, "has more values than rows");
    }

    private int definition() throws IOException {
        require(!hasEnded, "has fewer values than rows");
        return definitions.next();
    }

    private void copyEntry(Bytes out) throws IOException {
        int definition = definition();
        if (definition < leaf.maxDefinition()) {
            out.addVarint(definition);
        } else if (leaf.width() <= Long.BYTES) {
            long word = leaf.width() == Leaf.BIT ? nextBit() : in.word(leaf.width());
            int length = Long.BYTES - Long.numberOfLeadingZeros(word) / 8;
            out.addVarint(definition + length);
            out.addWord(word, length);
        } else {
            int length = leaf.width() == Leaf.VARIABLE ? Math.toIntExact(in.word(Integer.BYTES)) : leaf.width();
            out.addVarint(definition + length);
            in.copy(length, out);
        }
    }

    private int nextBit() throws IOException {
        if (booleans == 1) {
            booleans = 0x100 | (int) in.word(1);
        }
        int bit = booleans & 1;
        booleans >>= 1;
        return bit;
    }

    /** Moves to the next entry and returns its repetition level, which is 0 at the start of a row and at the end. */
    private int advance() throws IOException {
        while (leftInPage == 0) {
            require(in.remaining() == bytesAfterPage, "has a page that does not end with its last value");
            if (bytesAfterPage == 0) {
                hasEnded = true;
                return 0;
            }
            beginPage();
        }
        leftInPage--;
        return leaf.maxRepetition() == 0 ? 0 : repetitions.next();
    }

    private void beginPage() throws IOException {
        PageHeader header = in.pageHeader();
        require(
                header.isSetData_page_header() && header.data_page_header.encoding == Encoding.PLAIN,
                "is not in the plain encoding");
        leftInPage = header.data_page_header.num_values;
        bytesAfterPage = in.remaining() - header.compressed_page_size;
        repetitions = levels(leaf.maxRepetition());
        definitions = levels(leaf.maxDefinition());
        booleans = 1;
    }

    private Levels.Decoder levels(int max) throws IOException {
        return new Levels.Decoder(in.bytes(max == 0 ? 0 : (int) in.word(Integer.BYTES)), max);
    }

    private void require(boolean holds, String otherwise) throws IOException {
        if (!holds) {
            throw new IOException("the column " + leaf.name() + " that DuckDB wrote for a shuffle " + otherwise
                    + "; check that the worker has the version of DuckDB that Akkord depends on");
        }
    }
}
