package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.learn.internal.fitting.IdleSlots;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import libsvm.svm_model;
import libsvm.svm_node;

/** Fits a machine by {@link Smo}, with one problem for each pair of classes, and arranges the result as libsvm does. */
public final class SmoTraining {

    /** One task fits at most so many rows, as the time grows with their square. */
    public static final int MOST_ROWS = 250_000;

    /** One task fits rows whose stored numbers take at most so many bytes. */
    public static final long MOST_BYTES = 128 << 20;

    private SmoTraining() {}

    /** Returns the text of the machine that fits these rows. */
    public static String machine(Solver settings, List<Examples> pieces) {
        Examples all = joined(pieces);
        List<int[]> classes = rowsByClass(all);
        List<Smo.Solution> solutions = solve(settings, all, classes);
        BitSet isVector = vectors(solutions);
        int[] vectors = classes.stream()
                .flatMapToInt(IntStream::of)
                .filter(isVector::get)
                .toArray();
        svm_model model = new svm_model();
        model.param = settings.parameter(all.classes().isEmpty());
        model.l = vectors.length;
        model.SV = IntStream.of(vectors)
                .mapToObj(row -> LibsvmModel.nodes(all.rows(), row))
                .toArray(svm_node[][]::new);
        model.rho = solutions.stream().mapToDouble(solution -> -solution.bias()).toArray();
        if (all.classes().isEmpty()) {
            model.nr_class = 2;
            model.sv_coef = new double[][] {solutions.get(0).coefficients()};
        } else {
            model.nr_class = classes.size();
            model.label = classes.stream()
                    .mapToInt(rows -> DataAccess.INSTANCE.stratum(all, rows[0]))
                    .toArray();
            model.nSV = classes.stream()
                    .mapToInt(rows ->
                            (int) IntStream.of(rows).filter(isVector::get).count())
                    .toArray();
            model.sv_coef = coefficients(solutions, classes.size(), vectors, all.count());
        }
        return MachineText.write(model);
    }

    /** Returns the support vectors of these rows. The least and the greatest label stay too, so that something always does. */
    public static Examples support(Solver settings, List<Examples> pieces) {
        Examples all = joined(pieces);
        BitSet kept = vectors(solve(settings, all, rowsByClass(all)));
        Comparator<Integer> byLabel = Comparator.comparingDouble(row -> all.labels()[row]);
        kept.set(IntStream.range(0, all.count()).boxed().min(byLabel).orElseThrow());
        kept.set(IntStream.range(0, all.count()).boxed().max(byLabel).orElseThrow());
        return all.pick(kept.stream().toArray());
    }

    private static Examples joined(List<Examples> pieces) {
        long count = pieces.stream().mapToLong(Examples::count).sum();
        long bytes = Double.BYTES
                * pieces.stream()
                        .mapToLong(piece -> piece.rows().values().length)
                        .sum();
        if (count > MOST_ROWS || bytes > MOST_BYTES) {
            throw new LearnException("the SVM has " + count + " support vectors of " + (bytes >> 20)
                    + " MiB to fit at once, but supports at most " + MOST_ROWS + " of " + (MOST_BYTES >> 20)
                    + " MiB; fit it to a sample, or take LinearSvm or Boosting");
        }
        return Examples.joined(pieces);
    }

    /** Classes without rows are left out. For a number, all rows are one class. */
    private static List<int[]> rowsByClass(Examples all) {
        return IntStream.range(0, Math.max(1, all.classes().size()))
                .mapToObj(label -> IntStream.range(0, all.count())
                        .filter(row -> DataAccess.INSTANCE.stratum(all, row) == label && all.weight(row) > 0)
                        .toArray())
                .filter(rows -> rows.length > 0)
                .toList();
    }

    private static List<Smo.Solution> solve(Solver settings, Examples all, List<int[]> classes) {
        KernelFunction kernel =
                KernelFunction.of(settings.parameter(all.classes().isEmpty()));
        if (all.classes().isEmpty()) {
            return List.of(
                    new Smo(DualProblem.ofNumbers(kernel, all, classes.get(0), settings.cost(), settings.epsilon()))
                            .solve());
        }
        List<int[]> pairs = LibsvmModel.pairs(IntStream.range(0, classes.size()).toArray());
        return IdleSlots.map(pairs.size(), index -> {
            int[] pair = pairs.get(index);
            DualProblem problem =
                    DualProblem.ofClasses(kernel, all, classes.get(pair[0]), classes.get(pair[1]), settings.cost());
            return new Smo(problem).solve();
        });
    }

    private static BitSet vectors(List<Smo.Solution> solutions) {
        BitSet rows = new BitSet();
        solutions.forEach(solution -> IntStream.of(solution.rows()).forEach(rows::set));
        return rows;
    }

    /** A vector has a coefficient against each class but its own. It is positive if its own class is the first of the pair. */
    private static double[][] coefficients(List<Smo.Solution> solutions, int classes, int[] vectors, int rows) {
        int[] places = new int[rows];
        for (int place = 0; place < vectors.length; place++) {
            places[vectors[place]] = place;
        }
        double[][] coefficients = new double[classes - 1][vectors.length];
        List<int[]> pairs = LibsvmModel.pairs(IntStream.range(0, classes).toArray());
        for (int index = 0; index < pairs.size(); index++) {
            int[] pair = pairs.get(index);
            Smo.Solution solution = solutions.get(index);
            for (int i = 0; i < solution.rows().length; i++) {
                double coefficient = solution.coefficients()[i];
                coefficients[coefficient > 0 ? pair[1] - 1 : pair[0]][places[solution.rows()[i]]] = coefficient;
            }
        }
        return coefficients;
    }
}
