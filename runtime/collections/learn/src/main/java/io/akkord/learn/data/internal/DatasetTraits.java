package io.akkord.learn.data.internal;

import java.util.List;
import java.util.Optional;

/**
 * What only some datasets have.
 *
 * @param unlearnable why a model can be evaluated on the labels, but not fitted to them
 * @param mergedColumns the features in which different integers of the table have become the same double
 */
public record DatasetTraits(
        Optional<SplitKey> splitKey, Optional<String> unlearnable, Optional<List<String>> mergedColumns) {

    static Optional<DatasetTraits> of(
            Optional<SplitKey> splitKey, Optional<String> unlearnable, Optional<List<String>> mergedColumns) {
        return splitKey.isEmpty() && unlearnable.isEmpty() && mergedColumns.isEmpty()
                ? Optional.empty()
                : Optional.of(new DatasetTraits(splitKey, unlearnable, mergedColumns));
    }
}
