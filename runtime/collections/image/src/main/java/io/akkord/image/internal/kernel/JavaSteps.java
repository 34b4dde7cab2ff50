package io.akkord.image.internal.kernel;

import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.util.function.IntToDoubleFunction;

/** The steps that OpenCV lacks, or has only for bytes. */
final class JavaSteps {

    private JavaSteps() {}

    /** @param raster gray, unless the step rescales it */
    static Raster apply(Raster raster, ImageStep step) {
        return switch (step) {
            case ImageStep.RescaleIntensity range -> rescale(raster, range);
            case ImageStep.Threshold threshold -> above(raster, threshold.level() * Depth.level(raster));
            case ImageStep.Otsu _ -> above(raster, Otsu.level(raster));
            case ImageStep.Canny canny -> CannyEdges.of(raster, canny.low(), canny.high());
            default -> throw new IllegalArgumentException(step + " is a step of OpenCV");
        };
    }

    private static Raster rescale(Raster raster, ImageStep.RescaleIntensity range) {
        if (range.high() > raster.white()) {
            throw new ImageException("the step " + range + " needs 16 bits, but the image has 8 at this point;"
                    + " use a range within 0 to 255");
        }
        return each(raster, Byte.SIZE, value -> 255.0 * (value - range.low()) / (range.high() - range.low()));
    }

    private static Raster above(Raster grey, int level) {
        return each(grey, Byte.SIZE, value -> value > level ? 255 : 0);
    }

    /** Returns a raster with the given bits per sample, in which each value is changed, rounded and clamped. */
    private static Raster each(Raster raster, int bits, IntToDoubleFunction change) {
        Raster to = Depth.black(raster.width(), raster.height(), raster.channels(), bits);
        int[] table = new int[raster.white() + 1];
        for (int value = 0; value < table.length; value++) {
            table[value] = round(change.applyAsDouble(value), to.white());
        }
        for (int at = 0; at < to.pixels().length; at++) {
            Depth.set(to, at, table[raster.value(at)]);
        }
        return to;
    }

    private static int round(double value, int white) {
        return (int) Math.max(0, Math.min(white, Math.rint(value)));
    }
}
