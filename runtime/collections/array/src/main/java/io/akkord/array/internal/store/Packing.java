package io.akkord.array.internal.store;

import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.DType;
import java.util.List;

/**
 * How stored numbers stand for values under the CF conventions, which netCDF and xarray follow.
 *
 * @param type of the values
 * @param missing the stored numbers that stand for NaN, each as a block of one element
 */
public record Packing(DType type, double scale, double offset, List<Block> missing) {

    public Chunked unpack(Chunked stored) {
        Chunked values = stored.astype(type);
        values = scale == 1 ? values : values.times(scale);
        values = offset == 0 ? values : values.plus(offset);
        for (Block mark : missing) {
            Chunked isPresent = stored.dtype().isWhole()
                    ? stored.notEqualTo(mark.wholeElement(0))
                    : stored.notEqualTo(mark.element(0));
            values = isPresent.where(values, Double.NaN);
        }
        return values;
    }
}
