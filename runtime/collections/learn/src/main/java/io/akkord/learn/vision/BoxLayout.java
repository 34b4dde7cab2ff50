package io.akkord.learn.vision;

import io.akkord.image.raster.Box;
import java.util.ArrayList;
import java.util.List;

/** Reads the candidates of one family of detectors, in pixels of the network's input. */
sealed interface BoxLayout {

    /** May leave out the candidates whose score is not above the threshold. */
    List<Box> candidates(NetworkOutput output, double threshold) throws Exception;

    record Custom(UserFunction<List<Box>> function) implements BoxLayout {
        @Override
        public List<Box> candidates(NetworkOutput output, double threshold) throws Exception {
            return function.apply(output);
        }
    }

    record Ssd() implements BoxLayout {
        private static final String KIND = "an SSD detector";

        /** A box may reach beyond the image, but corners that are this far away are pixels or offsets. */
        private static final int FARTHEST = 4;

        @Override
        public List<Box> candidates(NetworkOutput output, double threshold) {
            List<Integer> shape = output.shapeOf("scores");
            if (shape.size() != 3
                    || shape.get(2) < 2
                    || !output.shapeOf("boxes").equals(List.of(1, shape.get(1), 4))) {
                throw output.refusal(KIND, "scores of the shape [1, N, classes] and boxes of the shape [1, N, 4]");
            }
            int count = shape.get(2);
            List<String> classes = output.classesAfterBackground(count - 1);
            float[] scores = output.probabilities("scores");
            float[] corners = output.finite("boxes");
            List<Box> boxes = new ArrayList<>();
            for (int at = 0; at < scores.length; at++) {
                if (scores[at] > threshold && at % count > 0) {
                    boxes.add(box(output, classes.get(at % count - 1), scores[at], corners, at / count * 4));
                }
            }
            return boxes;
        }

        private static Box box(NetworkOutput output, String label, float score, float[] corners, int at) {
            double width = corners[at + 2] - corners[at];
            double height = corners[at + 3] - corners[at + 1];
            if (Math.min(width, height) < 0 || Math.max(corners[at + 2], corners[at + 3]) > FARTHEST) {
                throw output.refusal(
                        KIND, "the left, top, right and bottom edges of each box as fractions of the input");
            }
            int across = output.inputWidth();
            int down = output.inputHeight();
            return new Box(
                    label,
                    score,
                    (double) corners[at] * across,
                    (double) corners[at + 1] * down,
                    width * across,
                    height * down);
        }
    }

    /** @param hasObjectScore whether it is the layout of version 5, in which the candidates are the first axis */
    record Yolo(boolean hasObjectScore) implements BoxLayout {

        /** If no center is farther from the corner than this, the coordinates are fractions and not pixels. */
        private static final int LARGEST_FRACTION = 2;

        @Override
        public List<Box> candidates(NetworkOutput output, double threshold) {
            String kind = hasObjectScore ? "a YOLOv5 detector" : "a YOLOv8 detector";
            String name = output.onlyName(kind);
            List<Integer> shape = output.shapeOf(name);
            int firstClass = hasObjectScore ? 5 : 4;
            int count = shape.size() == 3 ? shape.get(hasObjectScore ? 1 : 2) : 0;
            int fields = shape.size() == 3 ? shape.get(hasObjectScore ? 2 : 1) : 0;
            String form = (hasObjectScore ? "the shape [1, N, 5 + classes]" : "the shape [1, 4 + classes, N]")
                    + ", with centers and sizes in pixels, and scores from 0 to 1";
            // Each version has a candidate for each cell of three grids, which tells it from a list of final boxes.
            if (fields <= firstClass || count < output.inputWidth() / 16 * (output.inputHeight() / 16)) {
                throw output.refusal(kind, form);
            }
            List<String> classes = output.classes(fields - firstClass);
            float[] values = output.finite(name);
            int step = hasObjectScore ? 1 : count;
            float farthest = 0;
            List<Box> boxes = new ArrayList<>();
            for (int candidate = 0; candidate < count; candidate++) {
                int at = hasObjectScore ? candidate * fields : candidate;
                int best = firstClass;
                for (int field = firstClass + 1; field < fields; field++) {
                    best = values[at + field * step] > values[at + best * step] ? field : best;
                }
                float object = hasObjectScore ? values[at + 4] : 1;
                float score = values[at + best * step];
                if (Math.min(object, score) < 0 || Math.max(object, score) > 1 || values[at + 2 * step] < 0) {
                    throw output.refusal(kind, form);
                }
                farthest = Math.max(farthest, values[at]);
                if (object * score > threshold) {
                    boxes.add(Box.centred(
                            classes.get(best - firstClass),
                            object * score,
                            values[at],
                            values[at + step],
                            values[at + 2 * step],
                            values[at + 3 * step]));
                }
            }
            if (farthest <= LARGEST_FRACTION) {
                throw output.refusal(kind, form);
            }
            return boxes;
        }
    }

    record YuNet() implements BoxLayout {
        @Override
        public List<Box> candidates(NetworkOutput output, double threshold) {
            String label = output.hasClasses() ? output.classes(1).getFirst() : "face";
            List<Box> boxes = new ArrayList<>();
            for (int stride : new int[] {8, 16, 32}) {
                int columns = output.inputWidth() / stride;
                int cells = columns * (output.inputHeight() / stride);
                if (!output.shapeOf("cls_" + stride).equals(List.of(1, cells, 1))
                        || !output.shapeOf("obj_" + stride).equals(List.of(1, cells, 1))
                        || !output.shapeOf("bbox_" + stride).equals(List.of(1, cells, 4))) {
                    throw output.refusal(
                            "YuNet",
                            "cls, obj and bbox for the strides 8, 16 and 32 of an input whose sides are multiples of 32");
                }
                float[] faces = output.probabilities("cls_" + stride);
                float[] objects = output.probabilities("obj_" + stride);
                float[] offsets = output.finite("bbox_" + stride);
                for (int cell = 0; cell < cells; cell++) {
                    double score = Math.sqrt(faces[cell] * objects[cell]);
                    int row = cell / columns;
                    if (score > threshold) {
                        boxes.add(Box.centred(
                                label,
                                score,
                                (cell % columns + (double) offsets[4 * cell]) * stride,
                                (row + (double) offsets[4 * cell + 1]) * stride,
                                StrictMath.exp(offsets[4 * cell + 2]) * stride,
                                StrictMath.exp(offsets[4 * cell + 3]) * stride));
                    }
                }
            }
            return boxes;
        }
    }
}
