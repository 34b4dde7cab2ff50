package io.akkord.image.internal.kernel;

import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.util.function.IntToDoubleFunction;

/** Steps from raster to raster, without native code. */
final class JavaSteps {

    private JavaSteps() {}

    static Raster apply(Raster raster, ImageStep step) {
        if (step instanceof ImageStep.Brightness brightness) {
            return each(raster, raster.bits(), value -> value * brightness.factor());
        } else if (step instanceof ImageStep.Contrast contrast) {
            int middle = 128 * Depth.level(raster);
            return each(raster, raster.bits(), value -> (value - middle) * contrast.factor() + middle);
        } else if (step instanceof ImageStep.RescaleIntensity range) {
            return rescale(raster, range);
        } else if (step instanceof ImageStep.Grey) {
            return grey(raster);
        } else if (step instanceof ImageStep.Resize resize) {
            Raster resized = Depth.blackLike(raster, resize.width(), resize.height());
            Resampling.resize(raster, resized, resize.filter());
            return resized;
        } else if (step instanceof ImageStep.Blur blur) {
            return rounded(raster, Convolution.gaussian(raster, blur.sigma()));
        } else if (step instanceof ImageStep.Sharpen sharpen) {
            return sharpen(raster, sharpen);
        } else if (step instanceof ImageStep.Threshold threshold) {
            return above(grey(raster), threshold.level() * Depth.level(raster));
        } else if (step instanceof ImageStep.Otsu) {
            Raster grey = grey(raster);
            return above(grey, Otsu.level(grey));
        } else if (step instanceof ImageStep.Canny canny) {
            return CannyEdges.of(grey(raster), canny.low(), canny.high());
        } else {
            return moved(raster, step);
        }
    }

    private static Raster moved(Raster raster, ImageStep step) {
        if (step instanceof ImageStep.Crop crop) {
            GeometricSteps.requireWithin(crop, raster.width(), raster.height());
            return GeometricSteps.crop(raster, crop);
        } else if (step instanceof ImageStep.Turn turn) {
            return GeometricSteps.turn(raster, turn.quarters());
        } else if (step instanceof ImageStep.Flip flip) {
            return GeometricSteps.flip(raster, flip.upsideDown());
        }
        throw new ImageException("the step " + step + " needs OpenCV, which does not load here. Use another step, or a"
                + " platform for which Akkord bundles OpenCV: Linux and macOS on x86-64 and ARM");
    }

    static Raster grey(Raster raster) {
        if (raster.channels() == 1) {
            return raster;
        }
        Raster grey = Depth.black(raster.width(), raster.height(), 1, raster.bits());
        for (int at = 0, pixel = 0; pixel < grey.pixels().length; at += 3, pixel++) {
            // The weights in units of 1/32768, which they add up to: white stays white, and 16 bits just fit an int.
            int red = 9798 * raster.value(at);
            int green = 19235 * raster.value(at + 1);
            int blue = 3735 * raster.value(at + 2);
            Depth.set(grey, pixel, (red + green + blue + 16384) >> 15);
        }
        return grey;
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

    private static Raster rounded(Raster like, float[] samples) {
        Raster to = Depth.blackLike(like, like.width(), like.height());
        for (int at = 0; at < samples.length; at++) {
            Depth.set(to, at, round(samples[at], to.white()));
        }
        return to;
    }

    private static Raster sharpen(Raster raster, ImageStep.Sharpen step) {
        Raster smooth = rounded(raster, Convolution.gaussian(raster, step.sigma()));
        float[] samples = new float[smooth.pixels().length];
        for (int at = 0; at < samples.length; at++) {
            int value = raster.value(at);
            samples[at] = (float) (value + step.amount() * (value - smooth.value(at)));
        }
        return rounded(raster, samples);
    }
}
