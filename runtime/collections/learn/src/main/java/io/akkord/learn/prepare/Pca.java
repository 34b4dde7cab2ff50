package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.array.Block;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.array.Linear;
import io.akkord.array.Slice;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.Partition;
import io.akkord.learn.internal.matrix.Covariance;
import io.akkord.learn.internal.matrix.Decompositions;
import io.akkord.learn.internal.matrix.Lanczos;
import io.akkord.learn.internal.matrix.VectorMath;
import io.akkord.learn.prepare.internal.fitted.Moments;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Reduces numeric features with principal component analysis. Create this step with {@link Prepare#pca}.
 *
 * <p>Dense rows use an exact, distributed SVD of the centered and weighted rows. Sparse rows, unless they are few, stay
 * sparse, and one task finds the same components by Lanczos iteration.
 *
 * @param count the number of components to keep
 */
public record Pca(int count) implements Preparation {
    /** For sparse rows, a task holds at most so many bytes of rows, and as many of vectors. */
    private static final long MOST_BYTES = 512L << 20;

    /** The iteration is not the first choice beyond so many bytes of rows, as it is one task. */
    private static final long USUAL_BYTES = 128L << 20;

    /** Creates a step, requiring at least one component. */
    public Pca {
        if (count < 1) {
            throw new LearnException("the number of principal components must be positive, but is " + count);
        }
    }

    /** Returns a task that produces the fitted {@link PrincipalComponents}. */
    @Override
    public Task<Transform> fit(Dataset data) {
        data.neededBy("PCA").everyValue();
        int width = data.layout().width();
        long most = Math.min(width, data.count() - 1);
        if (count > most) {
            throw new LearnException(data.count() + " rows of " + width + " numbers cannot have " + count
                    + " principal components; ask for at most " + most);
        }
        if (!Decompositions.shouldIterate(data)) {
            return decomposed(data);
        }
        long rowBytes = (long) width * Double.BYTES;
        long vectorBytes = rowBytes * Lanczos.mostVectors(width, count);
        int longest =
                data.partitions().stream().mapToInt(Partition::count).max().orElseThrow();
        if (data.bytes() > USUAL_BYTES && rowBytes * Math.max(width, longest) <= MOST_BYTES) {
            return decomposed(data);
        }
        if (Math.max(data.bytes(), vectorBytes) > MOST_BYTES) {
            throw new LearnException("PCA of these sparse rows needs " + (data.bytes() >> 20) + " MiB for the rows and "
                    + (vectorBytes >> 20) + " MiB to find " + count + " components of " + width
                    + " features, and takes at most " + (MOST_BYTES >> 20)
                    + " MiB for each; fit it to data.sample(...), or give fewer features or components");
        }
        return Task.combine(Pca::iterated, Task.literal(this), Task.literal(data), Task.gather(data.sparseTasks()));
    }

    /** Finds the components of sparse rows by Lanczos iteration. */
    @WorkerCallable
    Transform iterated(Dataset data, List<Examples> partitions) {
        Moments moments =
                partitions.stream().map(Moments::of).reduce(Moments::plus).orElseThrow();
        double unbiased = data.count() / (data.count() - 1.0);
        double total = DoubleStream.of(moments.squares()).sum() / moments.weights()[0] * unbiased;
        requireVariance(total);
        Covariance covariance = new Covariance(partitions, moments);
        // As shares of the total, the eigenvalues can be squared whatever the units are.
        List<Lanczos.Eigenpair> pairs = new Lanczos(
                        vector -> VectorMath.times(unbiased / total, covariance.times(vector)),
                        moments.means().length,
                        count)
                .largest();
        return new PrincipalComponents(
                data.layout(),
                moments.means(),
                Rows.of(pairs.stream().map(pair -> signed(pair.vector())).toArray(double[][]::new)),
                pairs.stream().mapToDouble(pair -> pair.value() * total).toArray(),
                total);
    }

    private Task<Transform> decomposed(Dataset data) {
        int width = data.layout().width();
        Task<Moments> moments = Moments.ofAll(data).checkpointed();
        List<Task<Block>> centred = data.tasks().stream()
                .map(examples -> Task.combine(Pca::centre, moments, examples))
                .toList();
        int[] lengths = data.partitions().stream().mapToInt(Partition::count).toArray();
        Linear.Svd svd = Linear.svd(Create.fromTasks(Chunks.of(lengths, new int[] {width}), DType.DOUBLE, centred));
        return Task.combine(
                Pca::components,
                Task.literal(data),
                moments,
                svd.s().task(),
                svd.vt().slice(Slice.to(count), Slice.all()).task());
    }

    /** Centers and weights the rows of one partition. */
    @WorkerCallable
    static Block centre(Moments moments, Examples examples) {
        int width = examples.rows().width();
        double[] numbers = examples.rows().numbers();
        double[] centred = new double[numbers.length];
        for (int row = 0; row < examples.count(); row++) {
            double root = Math.sqrt(examples.weight(row) / moments.weights()[0]);
            for (int column = 0; column < width; column++) {
                centred[row * width + column] = root * (numbers[row * width + column] - moments.means()[column]);
            }
        }
        return Block.of(centred, examples.count(), width);
    }

    /** Builds the fitted step from the SVD. */
    @WorkerCallable
    static Transform components(Dataset data, Moments moments, Block singular, Block directions) {
        double unbiased = data.count() / (data.count() - 1.0);
        double[] variances = DoubleStream.of(singular.doubles())
                .map(value -> value * value * unbiased)
                .toArray();
        double total = DoubleStream.of(variances).sum();
        requireVariance(total);
        Rows axes = Rows.of(directions.shape()[0], directions.shape()[1], directions.doubles());
        double[][] signed = IntStream.range(0, axes.count())
                .mapToObj(axes::row)
                .map(Pca::signed)
                .toArray(double[][]::new);
        return new PrincipalComponents(
                data.layout(), moments.means(), Rows.of(signed), Arrays.copyOf(variances, axes.count()), total);
    }

    private static void requireVariance(double total) {
        if (!(total > 0 && Double.isFinite(total))) {
            throw new LearnException("the variance of the rows is " + total
                    + ", so they have no principal components; give rows that differ, with numbers below 1e150");
        }
    }

    /** An SVD may give either sign: here the greatest entry is positive. */
    private static double[] signed(double[] axis) {
        double greatest =
                DoubleStream.of(axis).reduce(0, (one, other) -> Math.abs(other) > Math.abs(one) ? other : one);
        return DoubleStream.of(axis).map(entry -> greatest < 0 ? -entry : entry).toArray();
    }
}
