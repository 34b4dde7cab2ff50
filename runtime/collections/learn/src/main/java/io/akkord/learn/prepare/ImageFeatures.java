package io.akkord.learn.prepare;

import io.akkord.api.Task;
import io.akkord.image.feature.Feature;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Pixels;
import io.akkord.learn.data.Transform;
import io.akkord.learn.prepare.internal.fitted.ImageDescription;
import java.util.List;

/**
 * Replaces pixels with image descriptors. Create this step with {@link Prepare#imageFeatures}.
 *
 * @param features the descriptors, whose values are concatenated in this order
 */
public record ImageFeatures(List<Feature> features) implements Preparation {

    /** Creates a step, requiring at least one descriptor. */
    public ImageFeatures {
        features = List.copyOf(features);
        if (features.isEmpty()) {
            throw new LearnException(
                    "the list of image features is empty; specify one or more, such as Feature.Hog.DEFAULT");
        }
    }

    /**
     * Returns a task that creates the transform. The transform learns nothing from the data, but lets the model process
     * new images identically.
     */
    @Override
    public Task<Transform> fit(Dataset data) {
        return Task.call(ImageDescription::of, Pixels.of(data.layout()), features);
    }
}
