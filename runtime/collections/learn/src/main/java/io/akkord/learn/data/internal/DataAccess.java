package io.akkord.learn.data.internal;

import io.akkord.api.Operation2;
import io.akkord.api.internal.Access;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.DoublePredicate;
import java.util.stream.Stream;

/** The package-private members of {@code io.akkord.learn.data} that other packages need. */
public interface DataAccess {

    DataAccess INSTANCE = Access.to(Examples.class, DataAccess.class);

    Examples among(Examples examples, List<String> all);

    Examples withoutZeroWeights(Examples examples);

    Dataset withPartitions(Dataset dataset, Stream<Partition> changed, boolean hasWeights);

    OptionalInt first(Rows rows, DoublePredicate kind);

    int[] countingRows(Examples examples);

    int strata(Target target);

    Target among(Target target, Collection<String> names);

    String constant(Target target, String value);

    Optional<SplitKey> splitKey(Dataset dataset);

    Dataset asSide(Dataset dataset);

    void markAsAboutOneRow(LearnException refusal);

    boolean isAboutOneRow(LearnException refusal);

    int stratum(Examples examples, int row);

    Stream<Rows> denseSlices(Rows rows);

    /** Returns the operation that applies the transforms of a dataset to examples. */
    Operation2<Dataset, Examples, Examples> transformation(boolean isSparse);
}
