package io.akkord.learn.onnx.internal;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.internal.RowRefusals;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import io.akkord.learn.onnx.internal.format.OnnxNode;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Finds the features that a file cannot do without. Many operators turn a NaN into a plausible result, so the output does not show
 * it. Each feature is therefore followed through the graph. It may be missing only if all its paths end in an imputer, or in trees
 * that say where a missing value goes. An operator that is not known here needs all that it is given.
 */
final class MissingValues {
    private static final int FILLED = -1;

    /**
     * The features whose missing values reach a tensor.
     *
     * @param isByColumn whether there is one entry for each column of the tensor, in their order
     */
    private record Reach(int[] features, boolean isByColumn) {
        static final Reach NONE = new Reach(new int[0], false);
    }

    private final OnnxFile file;
    private final Map<String, Reach> tensors = new HashMap<>();
    private final BitSet needed = new BitSet();
    private final BitSet neededByTrees = new BitSet();

    MissingValues(OnnxFile file, ModelInputs inputs) {
        this.file = file;
        inputs.all().stream().filter(input -> !input.isText()).forEach(this::enter);
        for (OnnxNode node : file.nodes()) {
            if (node.inputs().stream()
                    .anyMatch(name ->
                            !tensors.containsKey(name) && file.producerOf(name).isPresent())) {
                // ONNX Runtime accepts nodes that are out of order, but one pass cannot follow them.
                needed.set(0, inputs.layout().width());
            }
            Reach reach = through(node);
            node.outputs().forEach(output -> tensors.put(output, reach));
        }
        file.outputs().forEach(output -> end(at(output), needed));
    }

    /** Refuses dense rows that lack a needed feature. */
    void requireNeeded(Rows rows, Layout layout) {
        double[] values = rows.values();
        for (int at = 0; at < values.length; at++) {
            if (Double.isNaN(values[at]) && (needed.get(rows.column(at)) || neededByTrees.get(rows.column(at)))) {
                throw RowRefusals.of(
                        "\"" + layout.name(rows.column(at)) + "\" is missing in a row, and " + reason(rows.column(at)));
            }
        }
    }

    private String reason(int feature) {
        if (file.isFromAkkord()) {
            return "this model does not support missing values; fit it after Prepare.impute()";
        }
        return (needed.get(feature)
                        ? "the ONNX model does not fill it in"
                        : "skl2onnx has not exported where these trees send missing values")
                + "; give a value, or export a pipeline that takes it as a float and begins with a SimpleImputer";
    }

    private void enter(ModelInput input) {
        Reach reach = new Reach(
                IntStream.range(input.first(), input.first() + input.width()).toArray(),
                input.shape().size() == 1);
        tensors.put(input.name(), reach);
        if (!input.type().isFloating()) {
            end(reach, needed);
        }
    }

    private Reach through(OnnxNode node) {
        Reach first = at(node.input(0));
        return switch (node.operator()) {
            case "IsNaN", "Shape" -> Reach.NONE;
            case "Identity", "Scaler" -> first;
            case "Cast" ->
                node.integers("to").allMatch(type -> type == OnnxFile.FLOAT || type == OnnxFile.DOUBLE)
                        ? first
                        : end(first, needed);
            case "Add", "Sub", "Mul", "Div" -> fits(file.numbers(node.input(1)).count(), first) ? first : mixed(node);
            case "Reshape", "Flatten", "Squeeze", "Unsqueeze", "Transpose", "Slice" -> mixed(node);
            case "Concat" -> concatenated(node);
            case "ArrayFeatureExtractor" -> selected(node);
            case "Gather" -> isAlongColumns(node) ? selected(node) : mixed(node);
            case "Imputer" ->
                node.floats("replaced_value_float").anyMatch(Double::isNaN)
                        ? filled(first, node.floats("imputed_value_floats").toArray())
                        : first;
            case "Where" ->
                replacesNaN(node)
                        ? filled(at(node.input(2)), file.numbers(node.input(1)).toArray())
                        : mixed(node);
            case "TreeEnsemble", "TreeEnsembleClassifier", "TreeEnsembleRegressor" ->
                routesNaN(node) ? Reach.NONE : end(first, neededByTrees);
            default -> end(mixed(node), needed);
        };
    }

    /** Except for histogram boosting, skl2onnx writes 0 at every split, whichever side scikit-learn takes. */
    private boolean routesNaN(OnnxNode trees) {
        return !file.isFromScikitLearn()
                || trees.integers("nodes_missing_value_tracks_true").anyMatch(side -> side != 0);
    }

    private boolean replacesNaN(OnnxNode where) {
        return file.numbers(where.input(1)).findAny().isPresent()
                && file.producerOf(where.input(0))
                        .filter(test ->
                                test.operator().equals("IsNaN") && test.input(0).equals(where.input(2)))
                        .isPresent();
    }

    private static Reach filled(Reach given, double[] values) {
        boolean fillsAll = DoubleStream.of(values).noneMatch(Double::isNaN);
        boolean isByColumn = given.isByColumn && fits(values.length, given);
        int[] left = new int[given.features.length];
        Arrays.setAll(
                left,
                i -> fillsAll || (isByColumn && !Double.isNaN(values[i % values.length])) ? FILLED : given.features[i]);
        return new Reach(left, isByColumn);
    }

    private static boolean fits(long constants, Reach reach) {
        return constants == 1 || (constants > 0 && constants == reach.features.length);
    }

    private Reach selected(OnnxNode node) {
        Reach given = at(node.input(0));
        long[] columns = file.integers(node.input(1)).toArray();
        return given.isByColumn && columns.length > 0
                ? new Reach(
                        LongStream.of(columns)
                                .mapToInt(column -> given.features[Math.floorMod(column, given.features.length)])
                                .toArray(),
                        true)
                : mixed(node);
    }

    private Reach concatenated(OnnxNode node) {
        return isAlongColumns(node) && node.inputs().stream().allMatch(name -> at(name).isByColumn)
                ? new Reach(featuresOf(node).toArray(), true)
                : mixed(node);
    }

    private static boolean isAlongColumns(OnnxNode node) {
        return node.integers("axis").anyMatch(axis -> axis == 1 || axis == -1);
    }

    private Reach mixed(OnnxNode node) {
        return new Reach(featuresOf(node).distinct().toArray(), false);
    }

    private IntStream featuresOf(OnnxNode node) {
        return node.inputs().stream().flatMapToInt(name -> IntStream.of(at(name).features));
    }

    private Reach at(String tensor) {
        return tensors.getOrDefault(tensor, Reach.NONE);
    }

    private static Reach end(Reach reach, BitSet needing) {
        IntStream.of(reach.features).filter(feature -> feature != FILLED).forEach(needing::set);
        return Reach.NONE;
    }
}
