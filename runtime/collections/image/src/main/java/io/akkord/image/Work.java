package io.akkord.image;

import io.akkord.image.raster.ImageStep;
import java.util.List;

/**
 * Describes the pipeline that an {@link ImageBag} sends to each image task.
 *
 * @param steps the processing steps in order
 * @param mostPixels the pixel limit, which is checked against the image header
 * @param onDamage the policy for unreadable images
 * @param keepsDepth whether files are read with up to 16 bits per sample instead of the upper 8
 */
record Work(List<ImageStep> steps, long mostPixels, OnDamage onDamage, boolean keepsDepth) {

    /** Creates a pipeline with an immutable copy of the steps. */
    public Work {
        steps = List.copyOf(steps);
    }

    /** Creates a pipeline that reads files with up to 16 bits per sample. */
    public Work(List<ImageStep> steps, long mostPixels, OnDamage onDamage) {
        this(steps, mostPixels, onDamage, true);
    }
}
