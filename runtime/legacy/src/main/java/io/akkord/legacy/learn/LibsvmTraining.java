package io.akkord.legacy.learn;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.internal.fitting.Interrupts;
import io.akkord.learn.svm.internal.solve.LibsvmModel;
import io.akkord.learn.svm.internal.solve.MachineText;
import io.akkord.learn.svm.internal.solve.Solver;
import java.util.Comparator;
import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import libsvm.svm;
import libsvm.svm_model;
import libsvm.svm_node;
import libsvm.svm_problem;

/** The operations of release 0.2 that fit a kernel machine by libsvm. */
public final class LibsvmTraining {

    private static final long MOST_NUMBERS = 16 << 20;

    /** libsvm gives up after ten million steps. */
    private static final String GAVE_UP = "(?s).*#iter = \\d{8,}.*";

    private LibsvmTraining() {}

    /** Returns the support vectors of these rows. The least and the greatest label stay too, so that something always does. */
    public static Examples support(Solver solver, List<Examples> pieces) {
        Examples sorted = byLabel(pieces);
        IntStream vectors = IntStream.of(train(solver, sorted).sv_indices).map(fromOne -> fromOne - 1);
        return sorted.pick(IntStream.concat(vectors, IntStream.of(0, sorted.count() - 1))
                .distinct()
                .sorted()
                .toArray());
    }

    /** Returns the text of the machine that fits these rows. */
    public static String machine(Solver solver, List<Examples> pieces) {
        return MachineText.write(train(solver, byLabel(pieces)));
    }

    /** libsvm orders classes as it meets them. */
    private static Examples byLabel(List<Examples> pieces) {
        long count = pieces.stream().mapToLong(Examples::count).sum();
        long most =
                Math.min(Solver.MOST_ROWS, MOST_NUMBERS / pieces.get(0).rows().width());
        if (count > most) {
            throw new LearnException("the SVM has " + count + " support vectors to fit at once, but supports at most "
                    + most + " of this width; fit it to a sample, or take LinearSvm or Boosting");
        }
        Examples all = Examples.joined(pieces);
        return all.pick(IntStream.range(0, all.count())
                .boxed()
                .sorted(Comparator.comparingDouble(row -> all.labels()[row]))
                .mapToInt(row -> row)
                .toArray());
    }

    private static svm_model train(Solver solver, Examples examples) {
        svm_problem problem = new svm_problem();
        problem.l = examples.count();
        problem.y = examples.labels();
        problem.x = IntStream.range(0, problem.l)
                .mapToObj(row -> LibsvmModel.nodes(examples.rows(), row))
                .toArray(svm_node[][]::new);
        svm.svm_set_print_string_function(LibsvmTraining::watch);
        svm_model model =
                svm.svm_train(problem, solver.parameter(examples.classes().isEmpty()));
        if (!DoubleStream.of(model.rho).allMatch(Double::isFinite)) {
            throw Solver.overflow();
        }
        return model;
    }

    /** libsvm can be stopped, and tells of a failure, only where it prints: every thousand steps, and at its end. */
    private static void watch(String printed) {
        Interrupts.check();
        if (printed.matches(GAVE_UP)) {
            throw Solver.notConverged();
        }
    }
}
