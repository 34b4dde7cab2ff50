package io.akkord.learn.internal.convert;

import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.DType;
import io.akkord.array.Shapes;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import java.util.Arrays;
import java.util.stream.LongStream;

/** Arrays as rows: the first axis counts them. */
public final class Blocks {

    private Blocks() {}

    /** Of one row. */
    public static Layout layoutOf(Chunked array) {
        if (array.rank() < 2 || array.dtype() == DType.COMPLEX || array.size() == 0) {
            throw new LearnException(
                    "the array has type " + array.dtype() + " in the shape " + Shapes.text(array.shape())
                            + "; give real numbers in rows and columns, even if there is only one row or column");
        }
        return Layout.ofShape(
                LongStream.of(array.shape()).skip(1).mapToInt(Math::toIntExact).toArray());
    }

    /** In chunks of so many whole rows. */
    public static Chunked byRows(Chunked array, int rows) {
        int[] chunk = new int[array.rank()];
        Arrays.fill(chunk, -1);
        chunk[0] = rows;
        return array.rechunk(chunk);
    }

    /** For workers. */
    public static Rows rows(Block block) {
        return Rows.of(block.shape()[0], block.size() / block.shape()[0], block.toDoubles());
    }

    /** For workers. Labels and weights are empty if there are none. */
    public static Examples examples(Target target, Block features, Block labels, Block weights) {
        Rows rows = rows(LargeIntegers.warnOfRounding("features", features));
        Examples examples = target.hasClasses() && labels.dtype() == DType.LONG
                ? Examples.ofClasses(
                        rows,
                        LongStream.of(labels.longs()).mapToObj(Long::toString).toList())
                : Examples.of(
                        rows,
                        target,
                        LargeIntegers.warnOfRounding("labels", labels).toDoubles());
        return examples.weighted(weights.toDoubles());
    }

    /** For workers. */
    public static Predictions predict(Model model, Block block) {
        return model.predict(rows(block));
    }

    /** For workers. */
    public static Block values(Predictions predictions) {
        return Block.of(predictions.values());
    }

    /** For workers. */
    public static Block probabilities(Predictions predictions) {
        PredictionColumns.requireProbabilities(predictions);
        return Block.of(
                predictions.probabilities(),
                predictions.count(),
                predictions.target().classes().size());
    }
}
