package io.akkord.learn.tree.internal.lightgbm;

import io.akkord.learn.data.Rows;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.tree.internal.rows.RowFile;
import java.io.IOException;
import java.util.List;

/**
 * What one task of boosting gives.
 *
 * @param trees those that this task has grown; the first task begins with a round of constants
 * @param curve the losses of all rounds so far, with the best round as the last to keep
 */
public record BoostedRounds(List<Tree> trees, LearningCurve curve) {

    static final BoostedRounds NONE = new BoostedRounds(List.of(), new LearningCurve(List.of(), List.of(), 0));

    static double[] scores(List<Tree> trees, RowFile.Slice slice, int outputs) {
        double[] scores =
                slice.scores().length == 0 ? Rows.allocate(slice.rows().count(), outputs) : slice.scores();
        Tree.addUp(trees, slice.rows(), scores);
        return scores;
    }

    public RowFile score(RowFile file, int outputs) throws IOException {
        return trees.isEmpty() ? file : file.withScores(slice -> scores(trees, slice, outputs));
    }
}
