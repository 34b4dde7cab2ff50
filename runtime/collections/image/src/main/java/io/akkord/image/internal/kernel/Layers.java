package io.akkord.image.internal.kernel;

import io.akkord.image.internal.format.Pages;
import io.akkord.image.internal.format.UnknownFormatException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import javax.imageio.stream.ImageInputStream;

/**
 * What a decoder does with the parts of a file that a raster cannot hold. It refuses the file unless told otherwise.
 *
 * @param background the color on which transparent pixels are placed
 * @param ignoresOpacity whether transparent pixels have the colors that are stored for them
 */
public record Layers(boolean takesFirstPage, Optional<Integer> background, boolean ignoresOpacity) {

    public static final Layers REFUSED = new Layers(false, Optional.empty(), false);
    public static final Layers IGNORED = new Layers(true, Optional.empty(), true);

    private static final String FLATTEN = "begin with the step new ImageStep.Flatten(0xffffff)";

    /** Returns what the first steps of a pipeline ask for. */
    public static Layers of(List<ImageStep> steps) {
        List<ImageStep> first = steps.stream().takeWhile(Layers::isChoice).toList();
        return new Layers(
                first.contains(new ImageStep.FirstPage()),
                first.stream()
                        .filter(ImageStep.Flatten.class::isInstance)
                        .findFirst()
                        .map(step -> ((ImageStep.Flatten) step).rgb()),
                false);
    }

    /** Returns whether a step is carried out by the decoder. */
    public static boolean isChoice(ImageStep step) {
        return step instanceof ImageStep.FirstPage || step instanceof ImageStep.Flatten;
    }

    public void checkPages(ImageInputStream file) throws IOException {
        if (!takesFirstPage && Pages.hasSeveral(file)) {
            throw new UnknownFormatException(
                    "it has several pages or frames; split it with Image.pages, or begin with the step new ImageStep.FirstPage()");
        }
    }

    void checkFurtherChannels(int count) throws IOException {
        if (count > 0 && !ignoresOpacity && background.isEmpty()) {
            throw new UnknownFormatException(
                    "it has " + count + " channels besides its colors; to drop them, " + FLATTEN);
        }
    }

    /** Blends the colors with the background, in place, by the one channel of another raster. */
    Raster flatten(Raster colours, Raster opacity) throws IOException {
        for (int pixel = 0; pixel < opacity.pixels().length; pixel++) {
            if (opacity.value(pixel) < opacity.white()) {
                int rgb = background.orElseThrow(() -> new UnknownFormatException(
                        "it has transparent pixels; to place it on a background, " + FLATTEN));
                blend(colours, pixel, (double) opacity.value(pixel) / opacity.white(), rgb);
            }
        }
        return colours;
    }

    private static void blend(Raster colours, int pixel, double share, int rgb) {
        for (int channel = 0; channel < colours.channels(); channel++) {
            int at = pixel * colours.channels() + channel;
            double level = colours.channels() == 1
                    ? 0.299 * (rgb >> 16) + 0.587 * ((rgb >> 8) & 0xff) + 0.114 * (rgb & 0xff)
                    : (rgb >> (16 - 8 * channel)) & 0xff;
            Depth.set(colours, at, (int)
                    Math.round(share * colours.value(at) + (1 - share) * level * Depth.level(colours)));
        }
    }
}
