package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Transform;

/**
 * Represents an unfitted preprocessing step with its settings. Implementations must be records, because steps are sent
 * to workers.
 */
public interface Preparation {

    /**
     * Returns a lazy task that fits this step to the training data.
     *
     * @throws io.akkord.learn.data.LearnException if the step does not apply to the dataset
     */
    Task<Transform> fit(Dataset data);
}
