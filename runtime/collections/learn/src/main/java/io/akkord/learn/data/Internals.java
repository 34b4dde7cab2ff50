package io.akkord.learn.data;

import io.akkord.api.Operation2;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.data.internal.Partition;
import io.akkord.learn.data.internal.SplitKey;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;

/** Found by name through {@link io.akkord.api.internal.Access}. */
final class Internals implements DataAccess {

    @Override
    public Examples among(Examples examples, List<String> all) {
        return examples.among(all);
    }

    @Override
    public Examples withoutZeroWeights(Examples examples) {
        return examples.withoutZeroWeights();
    }

    @Override
    public Dataset withPartitions(Dataset dataset, Stream<Partition> changed, boolean hasWeights) {
        return dataset.withPartitions(changed, hasWeights);
    }

    @Override
    public OptionalInt first(Rows rows, DoublePredicate kind) {
        return rows.first(kind);
    }

    @Override
    public int[] countingRows(Examples examples) {
        return examples.countingRows();
    }

    @Override
    public int strata(Target target) {
        return target.strata();
    }

    @Override
    public Target among(Target target, Collection<String> names) {
        return target.among(names);
    }

    @Override
    public String constant(Target target, String value) {
        return Needs.constant(target, value);
    }

    @Override
    public Dataset asSide(Dataset dataset) {
        return dataset.asSide();
    }

    @Override
    public Optional<SplitKey> splitKey(Dataset dataset) {
        return dataset.splitKey();
    }

    @Override
    public void markAsAboutOneRow(LearnException refusal) {
        refusal.isAboutOneRow = true;
    }

    @Override
    public boolean isAboutOneRow(LearnException refusal) {
        return refusal.isAboutOneRow;
    }

    @Override
    public int stratum(Examples examples, int row) {
        return examples.stratum(row);
    }

    @Override
    public Stream<Rows> denseSlices(Rows rows) {
        return rows.denseSlices();
    }

    @Override
    public Operation2<Dataset, Examples, Examples> transformation(boolean isSparse) {
        return isSparse ? Dataset::transformedSparsely : Dataset::transformed;
    }
}
