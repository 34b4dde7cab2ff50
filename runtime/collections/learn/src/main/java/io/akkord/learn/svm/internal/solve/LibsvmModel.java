package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.data.internal.SparseRowsBuilder;
import io.akkord.learn.internal.matrix.ColumnIndex;
import io.akkord.learn.model.Predictions;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import libsvm.svm;
import libsvm.svm_model;
import libsvm.svm_node;
import libsvm.svm_parameter;

/**
 * A loaded support vector machine. The kernel is computed here, by column; libsvm takes it as a precomputed one, and turns it into
 * votes and probabilities. It is safe for use by several threads.
 */
public final class LibsvmModel {

    /** Vectors stay sparse if that saves more than so many zeros for each of them, and two thirds of all numbers. */
    private static final long MOST_ZEROS = 64;

    private final svm_model model;
    private final KernelFunction kernel;
    private final ColumnIndex vectors;

    public LibsvmModel(String text, int width) {
        model = MachineText.read(text);
        kernel = KernelFunction.of(model.param);
        vectors = new ColumnIndex(rowsOf(model.SV, width));
        model.param.kernel_type = svm_parameter.PRECOMPUTED;
        Arrays.setAll(model.SV, vector -> new svm_node[] {node(0, vector)});
    }

    private static Rows rowsOf(svm_node[][] vectors, int width) {
        long stored = Stream.of(vectors).mapToLong(vector -> vector.length).sum();
        SparseRowsBuilder builder = new SparseRowsBuilder(vectors.length, width, stored);
        for (svm_node[] vector : vectors) {
            for (svm_node node : vector) {
                builder.add(node.index - 1, node.value);
            }
            builder.endRow();
        }
        Rows rows = builder.build(List.of());
        long zeros = (long) vectors.length * width - stored;
        return zeros > Math.max(MOST_ZEROS * vectors.length, 2 * stored) ? rows : rows.dense();
    }

    public static svm_node[] nodes(Rows rows, int row) {
        return IntStream.range(rows.start(row), rows.start(row + 1))
                .filter(at -> rows.values()[at] != 0)
                .mapToObj(at -> node(rows.column(at) + 1, rows.values()[at]))
                .toArray(svm_node[]::new);
    }

    private static svm_node node(int index, double value) {
        svm_node node = new svm_node();
        node.index = index;
        node.value = value;
        return node;
    }

    /** Returns all pairs of the labels in libsvm's order. */
    static List<int[]> pairs(int[] labels) {
        return IntStream.range(0, labels.length)
                .boxed()
                .flatMap(i -> IntStream.range(i + 1, labels.length).mapToObj(j -> new int[] {labels[i], labels[j]}))
                .toList();
    }

    public Predictions predict(Rows rows, Target target) {
        int classes = target.classes().size();
        double[] values = new double[rows.count()];
        double[] probabilities = Rows.allocate(model.probA == null ? 0 : rows.count(), classes);
        double[] ofPresent = new double[model.nr_class];
        forEachKernel(rows, (kernels, row) -> {
            values[row] = svm.svm_predict_probability(model, kernels, ofPresent);
            for (int i = 0; probabilities.length > 0 && i < ofPresent.length; i++) {
                probabilities[row * classes + model.label[i]] = ofPresent.length == 1 ? 1 : ofPresent[i];
            }
        });
        return new Predictions(target, values, probabilities);
    }

    /** Returns for each row the margins between its own class and each other one. They are 0 for a class that the machine lacks. */
    Rows margins(Examples examples) {
        int classes = examples.classes().size();
        double[] margins = Rows.allocate(examples.count(), classes);
        double[] ofPairs = new double[model.rho.length];
        List<int[]> pairs = pairs(model.label);
        forEachKernel(examples.rows(), (kernels, row) -> {
            svm.svm_predict_values(model, kernels, ofPairs);
            int own = DataAccess.INSTANCE.stratum(examples, row);
            for (int i = 0; i < ofPairs.length; i++) {
                int[] pair = pairs.get(i);
                if (own == pair[0] || own == pair[1]) {
                    margins[row * classes + pair[0] + pair[1] - own] = ofPairs[i];
                }
            }
        });
        return Rows.of(examples.count(), classes, margins);
    }

    private void forEachKernel(Rows rows, ObjIntConsumer<svm_node[]> action) {
        double[] values = new double[model.l];
        svm_node[] nodes = Stream.generate(svm_node::new).limit(model.l).toArray(svm_node[]::new);
        for (int row = 0; row < rows.count(); row++) {
            kernel.forPredicting(vectors, rows, row, values);
            for (int vector = 0; vector < values.length; vector++) {
                nodes[vector].value = values[vector];
            }
            action.accept(nodes, row);
        }
    }
}
