package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.util.Locale;

/**
 * What a file says about its pixels, in the metadata that the ONNX specification defines for images.
 *
 * @param format such as {@code Bgr8}, or the empty string
 * @param range such as {@code NominalRange_0_255}, or the empty string
 */
public record DeclaredPixels(String format, String range) {

    public static DeclaredPixels of(OnnxFile file) {
        return new DeclaredPixels(
                file.metadata("Image.BitmapPixelFormat").orElse(""),
                file.metadata("Image.NominalPixelRange").orElse(""));
    }

    /** Adds what the user has left open. A normalization implies its own range, so the declared one is not added to it. */
    public ImagePreprocessing complete(ImagePreprocessing given) {
        boolean isBgr = given.channelOrder().isEmpty()
                && format.toLowerCase(Locale.ROOT).startsWith("bgr");
        ImagePreprocessing ordered = isBgr ? given.withChannelOrder(ImagePreprocessing.ChannelOrder.BGR) : given;
        if (given.range().isPresent() || ImageInput.normalises(given)) {
            return ordered;
        }
        return switch (range.toLowerCase(Locale.ROOT)) {
            case "nominalrange_0_255" -> ordered.withRange(0, 255);
            case "nominalrange_16_235" -> ordered.withRange(16, 235);
            case "normalized_1_1" -> ordered.withRange(-1, 1);
            default -> ordered;
        };
    }
}
