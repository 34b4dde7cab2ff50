package io.akkord.learn.tree.internal.lightgbm;

import static java.lang.foreign.MemorySegment.ofArray;

import io.akkord.learn.internal.fitting.Interrupts;
import java.lang.foreign.MemorySegment;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** LightGBM at work on binned rows, which must stay open as long as it does. Closing it frees its native memory. */
public final class Booster implements AutoCloseable {

    private final MemorySegment handle;
    private final int width;
    private final int threads;

    public Booster(BinnedRows rows, int threads) {
        this.width = rows.width;
        this.threads = threads;
        handle = NativeLibrary.create(threads, "BoosterCreate", rows.handle, rows.parameters);
    }

    void validateOn(BinnedRows rows) {
        NativeLibrary.call(threads, "BoosterAddValidData", handle, rows.handle);
    }

    /** Grows the trees of a round by the objective, and returns false if none could split. */
    public boolean round() {
        Interrupts.check();
        int[] finished = new int[1];
        NativeLibrary.call(threads, "BoosterUpdateOneIter", handle, ofArray(finished));
        return finished[0] == 0;
    }

    /** Returns the mean loss of the training or the validation rows. One thread sums it, so that it is always rounded alike. */
    double loss(boolean ofValidation) {
        double[] loss = new double[1];
        NativeLibrary.call(1, "BoosterGetEval", handle, ofValidation ? 1 : 0, ofArray(new int[1]), ofArray(loss));
        return loss[0];
    }

    /** Grows a tree that fits these labels by least squares, whatever was grown before. The objective must be {@code none}. */
    public Tree fit(double[] labels, double[] weights) {
        Interrupts.check();
        float[] gradients = new float[labels.length];
        float[] hessians = new float[labels.length];
        for (int row = 0; row < labels.length; row++) {
            gradients[row] = (float) (-weights[row] * labels[row]);
            hessians[row] = (float) weights[row];
        }
        int[] finished = new int[1];
        int[] rounds = new int[1];
        NativeLibrary.call(threads, "BoosterUpdateOneIterCustom", handle, gradients, hessians, ofArray(finished));
        NativeLibrary.call(threads, "BoosterGetCurrentIteration", handle, ofArray(rounds));
        return finished[0] == 0 ? treesFrom(rounds[0] - 1).getFirst() : Tree.leaf(0, labels.length);
    }

    /** Returns the trees from this round on; the first round is 0. */
    public List<Tree> treesFrom(int round) {
        long[] length = {1 << 20};
        byte[] text;
        do {
            text = new byte[Math.toIntExact(length[0])];
            NativeLibrary.call(
                    threads,
                    "BoosterSaveModelToString",
                    handle,
                    round,
                    0,
                    0,
                    length[0],
                    ofArray(length),
                    ofArray(text));
        } while (length[0] > text.length);
        return ModelText.trees(new String(text, 0, (int) length[0], StandardCharsets.UTF_8), width);
    }

    @Override
    public void close() {
        NativeLibrary.call(1, "BoosterFree", handle);
    }
}
