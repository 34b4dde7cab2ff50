package io.akkord.learn;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.learn.data.Layout;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ThresholdModel;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The settings in {@code model.json} that any kind of model may have: which features are dates or times, how
 * images are decoded, and a decision threshold.
 */
final class CommonSettings {

    static final String THRESHOLD = "decision-threshold";

    private static final String TIMES = "time-features";

    private static final String IMAGE_BITS = "image-bits";

    record Threshold(String label, double probability) {}

    record Times(Map<String, String> types) {}

    private CommonSettings() {}

    /** Adds them to the model's own settings. */
    static void write(Layout layout, Optional<ThresholdModel> threshold, ObjectNode settings) {
        layout.times().ifPresent(types -> settings.set(TIMES, Description.JSON.valueToTree(new Times(types))));
        if (isOfImages(layout.shape(), layout.names())) {
            settings.put(IMAGE_BITS, layout.imageBits().orElse(Short.SIZE));
        }
        threshold.ifPresent(
                it -> settings.set(THRESHOLD, Description.JSON.valueToTree(new Threshold(it.label(), it.threshold()))));
    }

    static Layout layout(Description description) throws IOException {
        Description.Features saved = description.layout();
        return new Layout(
                saved.shape(),
                saved.names(),
                saved.texts(),
                read(description, TIMES, Times.class).map(Times::types),
                isOfImages(saved.shape(), saved.names())
                        ? Optional.of(read(description, IMAGE_BITS, Integer.class)
                                        .orElse(Byte.SIZE))
                                .filter(bits -> bits != Short.SIZE)
                        : Optional.empty());
    }

    private static boolean isOfImages(List<Integer> shape, List<String> names) {
        return shape.size() == 3 && names.isEmpty() && (shape.getFirst() == 1 || shape.getFirst() == 3);
    }

    static Model withThreshold(Model model, Description description) throws IOException {
        return read(description, THRESHOLD, Threshold.class)
                .<Model>map(it -> ThresholdModel.of(model, it.label(), it.probability()))
                .orElse(model);
    }

    private static <T> Optional<T> read(Description description, String name, Class<T> type) throws IOException {
        return description.settings().hasNonNull(name)
                ? Optional.of(
                        Description.JSON.treeToValue(description.settings().get(name), type))
                : Optional.empty();
    }
}
