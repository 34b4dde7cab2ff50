package io.akkord.learn.data.internal;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Multiplies the weights of a dataset's rows by a factor for each class, without storing the rows again. */
public final class ClassWeighting {

    private ClassWeighting() {}

    /** @param factors one for each class, above 0 */
    public static Dataset added(Dataset data, List<Double> factors) {
        if (data.partitions().getFirst().classWeights().isPresent()) {
            throw new LearnException("the learner has class weights twice; give them in one place");
        }
        return DataAccess.INSTANCE.withPartitions(
                data, data.partitions().stream().map(each -> each.withClassWeights(Optional.of(factors))), true);
    }

    /** Returns the rows with their own weights, by which an evaluation counts them. */
    public static Dataset removed(Dataset data) {
        if (data.partitions().getFirst().classWeights().isEmpty()) {
            return data;
        }
        return DataAccess.INSTANCE.withPartitions(
                data,
                data.partitions().stream().map(each -> each.withClassWeights(Optional.empty())),
                data.isWeighted());
    }

    /** Returns the total weight of each class. */
    public static Task<double[]> totals(Dataset data) {
        if (!data.isWeighted()) {
            return Task.literal(
                    data.counts().stream().mapToDouble(Long::doubleValue).toArray());
        }
        return Task.reduce(
                data.partitions().stream()
                        .map(each -> each.read(data.target()).map(ClassWeighting::totalsOf))
                        .toList(),
                8,
                ClassWeighting::plus);
    }

    public static double[] totalsOf(Examples examples) {
        double[] totals = new double[examples.classes().size()];
        for (int row = 0; row < examples.count(); row++) {
            totals[DataAccess.INSTANCE.stratum(examples, row)] += examples.weight(row);
        }
        return totals;
    }

    public static double[] plus(double[] some, double[] others) {
        return IntStream.range(0, some.length)
                .mapToDouble(i -> some[i] + others[i])
                .toArray();
    }

    static Examples apply(List<Double> factors, Examples examples) {
        return examples.weighted(IntStream.range(0, examples.count())
                .mapToDouble(row -> examples.weight(row) * factors.get(DataAccess.INSTANCE.stratum(examples, row)))
                .toArray());
    }
}
