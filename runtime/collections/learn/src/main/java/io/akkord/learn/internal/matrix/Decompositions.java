package io.akkord.learn.internal.matrix;

import io.akkord.learn.data.Dataset;

/** Chooses between a dense decomposition of the rows and an iteration that reads only their stored values. */
public final class Decompositions {

    /** So many multiplications take a fraction of a second. */
    private static final double CHEAP = 1 << 28;

    /** The SVD of a square costs as much as the QR decomposition of so many squares. */
    private static final double SVD_COST = 10;

    private Decompositions() {}

    public static boolean shouldIterate(Dataset data) {
        double width = data.layout().width();
        return data.isSparse() && (data.count() + SVD_COST * width) * width * width > CHEAP;
    }
}
