package io.akkord.learn.neighbours;

import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.SparseIndex;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** Saves dense rows as one array, and sparse ones as the three arrays of the CSR format under SciPy's names. */
final class SavedRows {

    private static final String SPARSE = "sparse";

    private SavedRows() {}

    static void write(ModelWriter out, Rows rows) throws IOException {
        if (!rows.isSparse()) {
            out.array("rows", rows.values(), rows.count(), rows.width());
            return;
        }
        SparseIndex index = rows.sparseIndex().orElseThrow();
        out.setting(SPARSE, true);
        out.array("data", rows.values(), rows.values().length);
        out.array("indices", IntStream.of(index.columns()).asDoubleStream().toArray(), index.columns().length);
        out.array("indptr", IntStream.of(index.starts()).asDoubleStream().toArray(), index.starts().length);
    }

    static Rows read(ModelReader in, int count) throws IOException {
        int width = in.layout().width();
        if (!in.has(SPARSE)) {
            return Rows.of(count, width, in.array("rows", count, width));
        }
        double[] values = in.array("data", -1);
        SparseIndex index = new SparseIndex(integers(in, "indptr", count + 1), integers(in, "indices", values.length));
        return new Rows(count, width, values, List.of(), Optional.of(index));
    }

    private static int[] integers(ModelReader in, String name, int length) throws IOException {
        double[] numbers = in.array(name, length);
        if (!DoubleStream.of(numbers).allMatch(number -> number == (int) number)) {
            throw new LearnException(name + ".npy has a number that is not an index; save the model again");
        }
        return DoubleStream.of(numbers).mapToInt(number -> (int) number).toArray();
    }
}
