package io.akkord.learn.vision;

import io.akkord.image.raster.Mask;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.image.Placement;
import io.akkord.table.internal.value.TypeInference;
import io.akkord.table.schema.Column;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Brings the map of a segmentation network to the size of the original image. */
record MaskDecoder(Optional<Double> threshold) implements Decoder<Mask> {

    private static final String KIND = "a segmentation network";
    private static final int MOST_CLASSES = 256;
    private static final double EVEN = 0.5;

    /** The shape of a map, and how far apart the values of two neighbouring pixels and of two channels are. */
    private record Grid(int width, int height, int channels, int pixelStep, int channelStep) {}

    /** The two cells of a map between which a pixel of the image lies, and the weight of the second. */
    private record Between(int first, int second, float weight) {

        static Between of(double cell, int cells) {
            double inside = Math.max(0, Math.min(cells - 1, cell - 0.5));
            return new Between((int) inside, Math.min(cells - 1, (int) inside + 1), (float) (inside - (int) inside));
        }

        int nearest() {
            return weight < EVEN ? first : second;
        }
    }

    private interface Classifier {
        int classAt(Between column, Between row);
    }

    @Override
    public Mask decode(NetworkOutput output) {
        String name = output.onlyName(KIND);
        Grid grid = grid(output, output.tensor(name).shape());
        if (output.preprocessing().shorterSide() > 0) {
            throw new LearnException("a mask covers the entire image, but the preprocessing crops it;"
                    + " use ImagePreprocessing.stretched or letterboxed");
        }
        if (grid.channels > 1) {
            if (threshold.isPresent()) {
                throw output.refusal("a network for a threshold", "one value per pixel");
            }
            float[] scores = output.finite(name);
            return mask(output, grid, output.classes(grid.channels), byScores(scores, grid));
        }
        if (output.tensor(name).type().isFloating() || threshold.isPresent()) {
            float[] values = threshold.isPresent() ? output.finite(name) : output.probabilities(name);
            double least = threshold.orElse(EVEN);
            List<String> classes = output.hasClasses() ? output.classes(2) : List.of("background", "foreground");
            return mask(output, grid, classes, (x, y) -> interpolated(values, grid, 0, x, y) > least ? 1 : 0);
        }
        long[] indices = output.tensor(name).longs();
        LongSummaryStatistics range = LongStream.of(indices).summaryStatistics();
        List<String> classes = output.classesUpTo((int) Math.min(range.getMax(), MOST_CLASSES));
        if (range.getMin() < 0 || range.getMax() >= MOST_CLASSES) {
            throw output.refusal(KIND, "class indexes from 0 to " + (MOST_CLASSES - 1));
        }
        return mask(output, grid, classes, (x, y) -> (int) indices[y.nearest() * grid.width + x.nearest()]);
    }

    /** The channels may come first or last, whatever the input has. A map has the aspect ratio of the input. */
    private static Grid grid(NetworkOutput output, List<Integer> shape) {
        List<Grid> readings = new ArrayList<>();
        if (shape.size() == 3 && shape.get(0) == 1) {
            readings.add(new Grid(shape.get(2), shape.get(1), 1, 1, 0));
        } else if (shape.size() == 4 && shape.get(0) == 1) {
            readings.add(new Grid(shape.get(3), shape.get(2), shape.get(1), 1, shape.get(2) * shape.get(3)));
            readings.add(
                    output.hasChannelsLast() ? 0 : 1,
                    new Grid(shape.get(2), shape.get(1), shape.get(3), shape.get(3), 1));
        }
        double ratio = (double) output.inputHeight() / output.inputWidth();
        return readings.stream()
                .filter(grid -> Math.min(grid.width, grid.height) > 1
                        && grid.channels <= MOST_CLASSES
                        && Math.abs(grid.width * ratio - grid.height) < 1 + ratio)
                .findFirst()
                .orElseThrow(
                        () -> output.refusal(KIND, "a map in the proportions of its input, with at most 256 classes"));
    }

    /** Between cells of the same class, interpolation cannot give another, so it is needed only at the borders. */
    private static Classifier byScores(float[] scores, Grid grid) {
        int[] best = new int[grid.width * grid.height];
        for (int cell = 0; cell < best.length; cell++) {
            int first = cell * grid.pixelStep;
            for (int channel = 1; channel < grid.channels; channel++) {
                if (scores[first + channel * grid.channelStep] > scores[first + best[cell] * grid.channelStep]) {
                    best[cell] = channel;
                }
            }
        }
        return (x, y) -> {
            int corner = best[y.first * grid.width + x.first];
            if (corner == best[y.first * grid.width + x.second]
                    && corner == best[y.second * grid.width + x.first]
                    && corner == best[y.second * grid.width + x.second]) {
                return corner;
            }
            int winner = 0;
            float most = interpolated(scores, grid, 0, x, y);
            for (int channel = 1; channel < grid.channels; channel++) {
                float score = interpolated(scores, grid, channel, x, y);
                if (score > most) {
                    most = score;
                    winner = channel;
                }
            }
            return winner;
        };
    }

    private static float interpolated(float[] values, Grid grid, int channel, Between x, Between y) {
        int upper = channel * grid.channelStep + y.first * grid.width * grid.pixelStep;
        int lower = channel * grid.channelStep + y.second * grid.width * grid.pixelStep;
        int left = x.first * grid.pixelStep;
        int right = x.second * grid.pixelStep;
        float top = values[upper + left] + x.weight * (values[upper + right] - values[upper + left]);
        float bottom = values[lower + left] + x.weight * (values[lower + right] - values[lower + left]);
        return top + y.weight * (bottom - top);
    }

    private static Mask mask(NetworkOutput output, Grid grid, List<String> classes, Classifier classifier) {
        Placement placement = output.placement();
        Between[] columns = new Between[output.imageWidth()];
        Arrays.setAll(
                columns, x -> Between.of(placement.inputX(x + 0.5) * grid.width / output.inputWidth(), grid.width));
        IntStream.Builder runs = IntStream.builder();
        int current = 0;
        int length = 0;
        for (int y = 0; y < output.imageHeight(); y++) {
            Between row = Between.of(placement.inputY(y + 0.5) * grid.height / output.inputHeight(), grid.height);
            for (Between column : columns) {
                int next = classifier.classAt(column, row);
                if (next != current && length > 0) {
                    runs.add(current).add(length);
                    length = 0;
                }
                current = next;
                length++;
            }
        }
        return new Mask(
                output.imageWidth(),
                output.imageHeight(),
                classes,
                runs.add(current).add(length).build().toArray());
    }

    @Override
    public Column column() {
        return new Column("mask", TypeInference.of(Mask.class, List.of()).toString());
    }
}
