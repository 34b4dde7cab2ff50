package io.akkord.learn.svm.internal.solve;

import io.akkord.learn.internal.matrix.ColumnIndex;
import io.akkord.learn.internal.matrix.VectorMath;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/** The kernel matrix of some variables, whose most recently used rows are kept. Its capacity changes the time but no result. */
final class KernelCache {

    private final DualProblem problem;
    private final int[] variables;
    private final ColumnIndex index;
    private final long capacity;
    private final Map<Integer, double[]> rows = new LinkedHashMap<>(16, 0.75f, true);

    KernelCache(DualProblem problem, int[] variables, ColumnIndex index) {
        this.problem = problem;
        this.variables = variables;
        this.index = index;
        capacity = Math.max(2, (Solver.cacheMegabytes() << 20) / Double.BYTES / variables.length);
    }

    /** Returns the row of the variable at a position. It stays valid during the next call, but no longer. */
    double[] row(int position) {
        double[] row = rows.get(position);
        if (row == null) {
            row = rows.size() < capacity
                    ? new double[variables.length]
                    : removeOldest().getValue();
            problem.kernelRow(index, variables[position], row);
            rows.put(position, row);
        }
        return row;
    }

    int[] variables() {
        return variables;
    }

    /** Returns the cache of the variables at some ascending positions, and gives up its rows to that one. */
    KernelCache shrunk(int[] positions) {
        KernelCache smaller = new KernelCache(
                problem,
                IntStream.of(positions).map(position -> variables[position]).toArray(),
                index.subset(positions));
        while (!rows.isEmpty()) {
            Map.Entry<Integer, double[]> oldest = removeOldest();
            int position = Arrays.binarySearch(positions, oldest.getKey());
            if (position >= 0) {
                smaller.rows.put(position, VectorMath.pick(oldest.getValue(), positions));
            }
        }
        return smaller;
    }

    private Map.Entry<Integer, double[]> removeOldest() {
        Map.Entry<Integer, double[]> oldest =
                Map.Entry.copyOf(rows.entrySet().iterator().next());
        rows.remove(oldest.getKey());
        return oldest;
    }
}
