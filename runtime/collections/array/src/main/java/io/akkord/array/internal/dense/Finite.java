package io.akkord.array.internal.dense;

/** What iterations cannot end without. */
final class Finite {

    private Finite() {}

    /** Fails as an iteration that does not end would. */
    static void require(double[] matrix, String method) {
        for (double element : matrix) {
            if (!Double.isFinite(element)) {
                throw new ArithmeticException(method + " did not converge: an element is " + element);
            }
        }
    }
}
