package io.akkord.table.internal.shuffle;

import io.akkord.api.Blob;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Rows;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * The rows that one writer of an exchange has for one reader. They may be checkpointed, so their format never changes.
 *
 * <p>Without rows there are no bytes. Otherwise the first of the {@link Blocks} holds the elements of a Parquet schema, and each further one
 * holds whole rows. A row has one entry for each {@link Leaf}. An entry is a varint, which is the sum of its definition level and the
 * length of its value, and then the value. A fixed-width value of up to 8 bytes omits its trailing zeros. Inside a list, each entry is
 * followed by the repetition level of the leaf's next entry in this row, or by 0 if there is none.
 *
 * @param bytes the size of the rows before compression
 */
public record BucketRows(Blob blocks, long count, long bytes) implements Partition {
    @Override
    public String open(Workspace workspace, List<Column> columns, Set<Integer> needed) throws IOException {
        return open(List.of(this), workspace, columns);
    }

    /** Returns one query for the rows of all pieces, in their order. */
    public static String open(List<BucketRows> pieces, Workspace workspace, List<Column> columns) throws IOException {
        try (Concatenation all = new Concatenation(workspace)) {
            for (BucketRows piece : pieces) {
                all.add(piece.blocks);
            }
            return Rows.read(all.finish(), columns);
        }
    }
}
