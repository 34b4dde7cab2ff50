package io.akkord.learn.network;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.internal.Shuffle;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.OnnxModel;
import java.util.List;

/**
 * The graph of a training. An epoch is a {@link Visit} to each of the {@link RowGroups}. The graph grows by rounds: some epochs over
 * all data, or one window's part of an epoch. For workers.
 */
@WorkerCallable
final class Training {
    /** Keeps a round within what one task may return. */
    private static final int VISITS_A_ROUND = 128;

    private Training() {}

    static Task<Model> of(Network network, Dataset data) {
        boolean sparse = data.isSparse();
        Task<Dataset> given = Task.literal(data);
        Task<Totals> totals = Totals.task(sparse ? RowGroups.untransformed(data) : data);
        Task<TrainingState> start = Task.combine(TrainingState::start, Task.literal(network), given, totals);
        return Task.combine(Training::model, given, continued(given, start, sparse))
                .checkpointed();
    }

    private static Task<TrainingState> continued(Task<Dataset> data, Task<TrainingState> state, boolean sparse) {
        return sparse ? Task.flatMap(Training::sparseRound, data, state) : Task.flatMap(Training::round, data, state);
    }

    /** Returns the rest of a training on dense rows. */
    public static Task<TrainingState> round(Dataset data, TrainingState progress) {
        return rest(data, progress, false);
    }

    public static Task<TrainingState> sparseRound(Dataset data, TrainingState progress) {
        return rest(data, progress, true);
    }

    private static Task<TrainingState> rest(Dataset data, TrainingState progress, boolean sparse) {
        long seed = seedOfRound(progress);
        RowGroups dealer = new RowGroups(data, sparse);
        Dataset window = RowGroups.windowAfter(data, progress.rows());
        List<Task<Examples>> groups = dealer.of(window, seed);
        int left = progress.plan().network().epochs() - progress.epochs();
        boolean isAll = window.count() == data.count();
        if (isAll && groups.size() == 1) {
            return new Visit(seed, left, 0).task(groups.getFirst(), Task.literal(progress));
        }
        int epochs = isAll ? Math.min(left, VISITS_A_ROUND / groups.size()) : 1;
        Task<TrainingState> last = Task.literal(progress);
        for (int epoch = 0; epoch < epochs; epoch++) {
            last = pass(groups, StableHash.draw(seed, epoch), last);
        }
        boolean isLast =
                progress.rows() + epochs * window.count() == progress.plan().rows();
        return isLast ? last : continued(dealer.given(), last, sparse);
    }

    static long seedOfRound(TrainingState progress) {
        // The first weights have the draws from 0 up.
        return StableHash.draw(progress.plan().network().seed(), -1 - progress.rows());
    }

    /** Visits each group once, in a random order. */
    static Task<TrainingState> pass(List<Task<Examples>> groups, long seed, Task<TrainingState> before) {
        Shuffle order = new Shuffle(groups.size(), seed);
        Task<TrainingState> last = before;
        for (int turn = 0; turn < groups.size(); turn++) {
            last = new Visit(StableHash.draw(seed, turn), 1, 0).task(groups.get((int) order.place(turn)), last);
        }
        return last;
    }

    public static Model model(Dataset data, TrainingState end) {
        end.requireFinite();
        return new OnnxModel(data.layout(), data.target(), Export.of(end.weights()), false);
    }
}
