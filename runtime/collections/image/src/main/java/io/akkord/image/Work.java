package io.akkord.image;

import io.akkord.image.internal.kernel.Decoding;
import io.akkord.image.internal.kernel.Layers;
import io.akkord.image.raster.ImageStep;
import java.util.List;
import java.util.Optional;

/**
 * Describes the pipeline that an {@link ImageBag} sends to each image task.
 *
 * @param steps the processing steps in order
 * @param mostPixels the pixel limit, which is checked against the image header
 * @param onDamage the policy for unreadable images
 * @param keepsDepth whether files are read with up to 16 bits per sample instead of the upper 8
 * @param refusesLoss whether an image is refused instead of losing transparency, pages or bits unasked
 * @param inputs a digest of the versions of the files, which makes the tasks for changed files other tasks
 */
record Work(
        List<ImageStep> steps,
        long mostPixels,
        OnDamage onDamage,
        boolean keepsDepth,
        boolean refusesLoss,
        Optional<String> inputs) {

    /** Creates a pipeline with an immutable copy of the steps. */
    public Work {
        steps = List.copyOf(steps);
    }

    /** Creates a pipeline that reads files with up to 16 bits per sample. */
    public Work(List<ImageStep> steps, long mostPixels, OnDamage onDamage, Optional<String> inputs) {
        this(steps, mostPixels, onDamage, true, true, inputs);
    }

    Decoding decoding() {
        return new Decoding(mostPixels, keepsDepth, 1, refusesLoss ? Layers.of(steps) : Layers.IGNORED);
    }
}
