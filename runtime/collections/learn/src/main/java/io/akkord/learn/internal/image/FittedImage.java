package io.akkord.learn.internal.image;

import io.akkord.image.Image;
import io.akkord.image.ImageBag;
import io.akkord.image.internal.EncodedImage;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Pixels;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An image that has been stretched, cropped or letterboxed to the size of a model. Training, prediction and networks all
 * get their pixels from here.
 *
 * @param raster has one channel if the image or the model has only one
 */
public record FittedImage(Raster raster, Placement placement) {

    /** Returns an image as a row. Without preprocessing, it is stretched. */
    public static double[] row(Image image, Pixels pixels, Optional<ImagePreprocessing> preprocessing) {
        return pixels.row(of(image, pixels, preprocessing).raster);
    }

    public static FittedImage of(Image image, Pixels pixels, Optional<ImagePreprocessing> preprocessing) {
        EncodedImage encoded = new EncodedImage(image.name(), image.bytes());
        Placement placement = preprocessing
                .map(input -> Placement.of(encoded.width(), encoded.height(), input))
                .orElseGet(
                        () -> new Placement(encoded.width(), encoded.height(), 0, 0, pixels.width(), pixels.height()));
        boolean keepsDepth = pixels.imageBits().isEmpty();
        // The releases that kept only 8 bits decoded at full size, and refused images above this limit.
        int reduction = encoded.pixels() > (keepsDepth ? EncodedImage.LARGE_PIXELS : ImageBag.MOST_PIXELS)
                ? encoded.reductionFor((double) placement.width(), (double) placement.height())
                : 1;
        Optional<ImagePreprocessing.Letterbox> letterbox = preprocessing.flatMap(ImagePreprocessing::letterbox);
        boolean crops = preprocessing.filter(input -> input.shorterSide() > 0).isPresent();
        Optional<ImageStep.Filter> filter = preprocessing
                .flatMap(ImagePreprocessing::filter)
                .or(() -> crops
                        ? Optional.empty()
                        : Optional.of(letterbox.isPresent() ? ImageStep.Filter.LINEAR : ImageStep.Filter.AREA));
        List<ImageStep> steps = new ArrayList<>();
        filter.ifPresent(method -> steps.add(
                new ImageStep.Resize(Math.toIntExact(placement.width()), Math.toIntExact(placement.height()), method)));
        if (crops && filter.isPresent()) {
            steps.add(new ImageStep.Crop(
                    (int) -placement.left(), (int) -placement.top(), pixels.width(), pixels.height()));
        }
        if (pixels.channels() == 1) {
            steps.add(new ImageStep.Grey());
        }
        Raster raster = encoded.decode(keepsDepth, reduction, steps, Picture::raster);
        if (filter.isEmpty()) {
            return new FittedImage(CentreCrop.of(raster, placement, pixels.width(), pixels.height()), placement);
        }
        return new FittedImage(
                letterbox
                        .map(padding -> padded(raster, placement, pixels, padding.level()))
                        .orElse(raster),
                placement);
    }

    /** A level of 8 bits becomes one of 16 bits by repeating its byte. */
    private static Raster padded(Raster image, Placement placement, Pixels size, int level) {
        int line = image.width() * image.channels();
        UnaryOperator<byte[]> pad = samples -> {
            byte[] all = new byte[size.width() * size.height() * image.channels()];
            Arrays.fill(all, (byte) level);
            for (int y = 0; y < image.height(); y++) {
                long first = (placement.top() + y) * size.width() + placement.left();
                System.arraycopy(samples, y * line, all, (int) first * image.channels(), line);
            }
            return all;
        };
        return new Raster(
                size.width(),
                size.height(),
                image.channels(),
                pad.apply(image.pixels()),
                image.lowBytes().map(pad));
    }
}
