package io.akkord.learn.data;

import io.akkord.api.Internal;
import java.util.Optional;

/**
 * What only some datasets have.
 *
 * @param unlearnable why a model can be evaluated on the labels, but not fitted to them
 */
@Internal
public record DatasetTraits(Optional<SplitKey> splitKey, Optional<String> unlearnable) {

    static Optional<DatasetTraits> of(Optional<SplitKey> splitKey, Optional<String> unlearnable) {
        return splitKey.isEmpty() && unlearnable.isEmpty()
                ? Optional.empty()
                : Optional.of(new DatasetTraits(splitKey, unlearnable));
    }
}
