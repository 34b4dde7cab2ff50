package io.akkord.learn.onnx.internal;

import io.akkord.image.raster.ImageStep;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import java.util.List;
import java.util.Optional;

/** The form of {@link ImagePreprocessing} in a saved model. Each further option is a setting of its own, written only if it is set. */
public record SavedPreprocessing(int width, int height, int shorterSide, List<Double> means, List<Double> deviations) {

    private static final String IMAGES = "images";
    private static final String ORDER = "channel-order";
    private static final String RANGE = "pixel-range";
    private static final String LETTERBOX = "letterbox";
    private static final String FILTER = "resize-filter";

    public static void write(ImagePreprocessing images, ModelWriter out) {
        out.setting(
                IMAGES,
                new SavedPreprocessing(
                        images.width(), images.height(), images.shorterSide(), images.means(), images.deviations()));
        images.channelOrder().ifPresent(order -> out.setting(ORDER, order));
        images.range().ifPresent(range -> out.setting(RANGE, range));
        images.letterbox().ifPresent(letterbox -> out.setting(LETTERBOX, letterbox));
        images.filter().ifPresent(filter -> out.setting(FILTER, filter));
    }

    public static boolean isIn(ModelReader in) {
        return in.has(IMAGES);
    }

    public static ImagePreprocessing read(ModelReader in) {
        SavedPreprocessing saved = in.setting(IMAGES, SavedPreprocessing.class);
        return new ImagePreprocessing(
                saved.width,
                saved.height,
                saved.shorterSide,
                saved.means,
                saved.deviations,
                optional(in, ORDER, ImagePreprocessing.ChannelOrder.class),
                optional(in, RANGE, ImagePreprocessing.Range.class),
                optional(in, LETTERBOX, ImagePreprocessing.Letterbox.class),
                optional(in, FILTER, ImageStep.Filter.class));
    }

    public static <T> Optional<T> optional(ModelReader in, String name, Class<T> type) {
        return in.has(name) ? Optional.of(in.setting(name, type)) : Optional.empty();
    }
}
