package io.akkord.image;

import io.akkord.image.raster.ImageStep;
import java.util.List;
import java.util.Optional;

/**
 * Describes the pipeline that an {@link ImageBag} sends to each image task.
 *
 * @param steps the processing steps in order
 * @param mostPixels the pixel limit, which is checked against the image header
 * @param onDamage the policy for unreadable images
 * @param keepsDepth whether files are read with up to 16 bits per sample; it is empty in graphs of older cluster
 *     versions, which read the upper 8 bits
 */
record Work(List<ImageStep> steps, long mostPixels, OnDamage onDamage, Optional<Boolean> keepsDepth) {

    /** Creates a pipeline with an immutable copy of the steps. */
    public Work {
        steps = List.copyOf(steps);
    }

    /** Creates a pipeline that reads files with up to 16 bits per sample. */
    public Work(List<ImageStep> steps, long mostPixels, OnDamage onDamage) {
        this(steps, mostPixels, onDamage, Optional.of(true));
    }
}
