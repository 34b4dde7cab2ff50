package io.akkord.learn.network;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Split;
import io.akkord.learn.internal.fitting.InnerSplits;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.OnnxModel;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A training that measures its loss on validation rows after each epoch. The graph grows by one window of one epoch at a time, and
 * whether it goes on depends only on this value.
 *
 * @param kept the weights that the model gets if the training ends now
 */
@WorkerCallable
record ValidatedTraining(TrainingState state, Weights kept, LearningCurve curve) {

    static Task<Model> of(Network network, Dataset data) {
        Task<Dataset> given = Task.literal(data);
        Task<Network> settings = Task.literal(network);
        Task<ValidatedTraining> start = Task.combine(
                        TrainingState::start,
                        settings,
                        given,
                        Totals.task(split(network, data).training()))
                .map(ValidatedTraining::start);
        return Task.flatMap(
                        ValidatedTraining::rest, start, given, Task.combine(ValidatedTraining::split, settings, given))
                .checkpointed();
    }

    public static Split split(Network network, Dataset data) {
        double share = network.validation().orElseThrow().share();
        try {
            Split split = InnerSplits.validation(data, share, network.seed());
            return new Split(RowGroups.untransformed(split.training()), RowGroups.untransformed(split.test()));
        } catch (LearnException refused) {
            throw new LearnException(
                    "a validation share of " + share + " cannot be set aside: " + refused.getMessage(), refused);
        }
    }

    public static ValidatedTraining start(TrainingState state) {
        return new ValidatedTraining(
                state.beginningEpoch(), state.weights(), new LearningCurve(List.of(), List.of(), 0));
    }

    public Task<Model> rest(Dataset data, Split split) {
        Task<ValidatedTraining> self = Task.literal(this);
        RowGroups dealer = new RowGroups(data, data.isSparse());
        if (isOver()) {
            return Task.combine(ValidatedTraining::model, self, dealer.given());
        }
        Task<Split> parts = Task.literal(split);
        long seed = Training.seedOfRound(state);
        Dataset window = RowGroups.windowAfter(split.training(), state.rows());
        Task<TrainingState> trained =
                Training.pass(dealer.of(window, seed), StableHash.draw(seed, 0), self.map(ValidatedTraining::state));
        Task<ValidatedTraining> next = Task.combine(ValidatedTraining::at, self, trained);
        if ((state.rows() + window.count()) % split.training().count() == 0) {
            Task<ValidationLoss> loss = ValidationLoss.task(
                    dealer.given(),
                    parts.map(Split::test),
                    RowGroups.windows(split.test()),
                    trained.map(TrainingState::weights));
            next = Task.combine(ValidatedTraining::afterEpoch, next, loss);
        }
        return Task.flatMap(ValidatedTraining::rest, next.checkpointed(), dealer.given(), parts);
    }

    private boolean isOver() {
        return state.epochs() == state.plan().network().epochs()
                || (patience() > 0 && state.epochs() - curve.kept() >= patience());
    }

    private int patience() {
        return state.plan().network().validation().orElseThrow().patience();
    }

    public ValidatedTraining at(TrainingState next) {
        return new ValidatedTraining(next, kept, curve);
    }

    public ValidatedTraining afterEpoch(ValidationLoss measured) {
        state.requireFinite();
        Plan plan = state.plan();
        double training = state.lossSum().orElseThrow() / plan.totals().rows() * plan.lossUnit();
        double validation = measured.sum() / measured.weight() * plan.lossUnit();
        if (!Double.isFinite(validation)) {
            throw state.diverged("the validation loss is " + validation + " after epoch " + state.epochs());
        }
        boolean keeps = patience() == 0
                || curve.kept() == 0
                || validation < curve.validation().get(curve.kept() - 1);
        return new ValidatedTraining(
                state.beginningEpoch(),
                keeps ? state.weights() : kept,
                new LearningCurve(
                        appended(curve.training(), training),
                        appended(curve.validation(), validation),
                        keeps ? state.epochs() : curve.kept()));
    }

    private static List<Double> appended(List<Double> losses, double next) {
        return Stream.concat(losses.stream(), Stream.of(next)).toList();
    }

    public Model model(Dataset data) {
        return new OnnxModel(
                data.layout(), data.target(), Export.of(kept), false, Optional.empty(), Optional.of(curve));
    }
}
