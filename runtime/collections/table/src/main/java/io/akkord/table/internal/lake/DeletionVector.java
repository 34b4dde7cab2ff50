package io.akkord.table.internal.lake;

import io.akkord.storage.Storage;
import io.akkord.table.internal.source.parquet.Deletes;
import io.akkord.table.schema.TableException;
import java.io.IOException;

/**
 * Where a format keeps the bitmap of a data file's deleted rows.
 *
 * @param descriptor in the format's own terms
 * @param rows how many it deletes
 */
public record DeletionVector(String format, String location, String descriptor, long offset, int bytes, long rows)
        implements Deletes.Vector {
    @Override
    public long[] positions(Storage storage) throws IOException {
        long[] positions = LakeFormat.named(format).positions(this, storage);
        if (positions.length != rows) {
            throw new TableException("A deletion vector of %s is damaged: it has %d rows, and should have %d"
                    .formatted(location, positions.length, rows));
        }
        return positions;
    }
}
