package io.akkord.learn.tree.internal.forest;

/** A range of the {@link Bootstrap} sample, with the best split that has been found for it so far. */
final class Node {

    final int from;
    final int to;

    /** The {@linkplain Bootstrap#sizes size} of each class, or only that of all rows. */
    final long[] sizes;

    long size;
    double amount;

    int depth;

    /** Has a bit for each of some features that are known to have only one value here, and so in all nodes below. */
    long constants;

    /** Twice the number of its parent's split, plus 1 for a right child; -1 for the root. */
    int link = -1;

    int feature = -1;
    double gain = -1;

    /** The ranks on both sides of the threshold. */
    int below;

    int above;
    boolean isMissingLeft;

    Node(int from, int to, int outputs) {
        this.from = from;
        this.to = to;
        sizes = new long[outputs];
    }

    int rows() {
        return to - from;
    }

    boolean goesLeft(int rank, int rankOfMissing) {
        return rank <= below || (isMissingLeft && rank == rankOfMissing);
    }
}
