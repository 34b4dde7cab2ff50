package io.akkord.learn.vision;

import io.akkord.api.Operation1;
import io.akkord.image.raster.Box;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Decodes the outputs of a detector into boxes, in the pixels of the original image and in descending order of their
 * scores. It drops the candidates below a threshold, applies non-maximum suppression within each class, and clips the boxes
 * to the image. Its column is {@code boxes}.
 *
 * <p>Detectors differ in how they lay out their outputs, and a file does not say how. Choose the factory for the family of
 * your network, or pass your own function to {@link #of}.
 */
public final class BoxDecoder implements Decoder<List<Box>> {

    private static final double THRESHOLD = 0.5;
    private static final double OVERLAP = 0.45;

    private final BoxLayout layout;
    private final double threshold;
    private final double overlap;

    private BoxDecoder(BoxLayout layout, double threshold, double overlap) {
        this.layout = layout;
        this.threshold = threshold;
        this.overlap = overlap;
    }

    private static BoxDecoder with(BoxLayout layout) {
        return new BoxDecoder(layout, THRESHOLD, OVERLAP);
    }

    /**
     * Returns a decoder for SSD networks such as UltraFace. The output {@code scores} has the shape {@code [1, N, classes]},
     * in which the first class is the background. The output {@code boxes} has the shape {@code [1, N, 4]}, with the left,
     * top, right and bottom edges as fractions of the input.
     */
    public static BoxDecoder ssd() {
        return with(new BoxLayout.Ssd());
    }

    /**
     * Returns a decoder for YOLOv5 and YOLOv7, whose output has the shape {@code [1, N, 5 + classes]}. Each candidate has its
     * center and size in pixels of the input, an object score, and the class scores.
     */
    public static BoxDecoder yoloV5() {
        return with(new BoxLayout.Yolo(true));
    }

    /**
     * Returns a decoder for YOLOv8 and YOLO11, whose output has the shape {@code [1, 4 + classes, N]}. Each candidate has its
     * center and size in pixels of the input, and the class scores.
     */
    public static BoxDecoder yoloV8() {
        return with(new BoxLayout.Yolo(false));
    }

    /** Returns a decoder for the face detector YuNet, which has outputs such as {@code cls_8}, {@code obj_8} and {@code bbox_8}. */
    public static BoxDecoder yuNet() {
        return with(new BoxLayout.YuNet());
    }

    /**
     * Returns a decoder for any other detector.
     *
     * @param candidates returns the boxes that the network proposes, in pixels of the network's input
     */
    public static BoxDecoder of(Operation1<NetworkOutput, List<Box>> candidates) {
        return with(new BoxLayout.Custom(new UserFunction<>(candidates)));
    }

    /** Returns a copy that keeps the boxes whose score is above the given one. The default is 0.5. */
    public BoxDecoder withThreshold(double score) {
        Require.belowOne("the threshold of a detector", score);
        return new BoxDecoder(layout, score, overlap);
    }

    /**
     * Returns a copy that suppresses a box if its intersection over union with a better box of the same class is above the
     * given share. The default is 0.45, and 1 suppresses nothing.
     */
    public BoxDecoder withOverlap(double share) {
        Require.that(share >= 0 && share <= 1, "the overlap of boxes", share, "a number from 0 to 1");
        return new BoxDecoder(layout, threshold, share);
    }

    @Override
    public List<Box> decode(NetworkOutput output) throws Exception {
        List<Box> candidates = layout.candidates(output, threshold).stream()
                .filter(box -> box.score() > threshold)
                .sorted(Comparator.comparingDouble(Box::score).reversed())
                .toList();
        List<Box> kept = new ArrayList<>();
        for (Box box : candidates) {
            if (kept.stream()
                    .noneMatch(better ->
                            better.label().equals(box.label()) && better.intersectionOverUnion(box) > overlap)) {
                kept.add(box);
            }
        }
        return kept.stream()
                .map(output::toImage)
                .filter(box -> box.width() > 0 && box.height() > 0)
                .toList();
    }

    boolean callsUser() {
        return layout instanceof BoxLayout.Custom;
    }

    @Override
    public Column column() {
        return new Column("boxes", TypeInference.of(Box[].class, List.of()).toString());
    }
}
