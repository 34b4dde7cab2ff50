package io.akkord.image;

import io.akkord.image.raster.ImageStep;
import java.util.List;

/**
 * Describes the pipeline that an {@link ImageBag} sends to each image task.
 *
 * @param steps the processing steps in order
 * @param mostPixels the pixel limit, which is checked against the image header
 * @param onDamage the policy for unreadable images
 */
public record Work(List<ImageStep> steps, long mostPixels, OnDamage onDamage) {

    /** Creates a pipeline with an immutable copy of the steps. */
    public Work {
        steps = List.copyOf(steps);
    }
}
