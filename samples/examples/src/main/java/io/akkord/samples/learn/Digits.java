package io.akkord.samples.learn;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Split;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.model.Model;
import io.akkord.learn.network.Layer;
import io.akkord.learn.network.Network;
import io.akkord.learn.network.Optimiser;
import io.akkord.learn.onnx.OnnxModel;
import java.util.List;

/** Reads handwritten digits by a small convolutional network, and tells how well: on each of five folds after learning from the others. */
public final class Digits {
    static final int FOLDS = 5;

    static final Network NETWORK = Network.of(
                    Layer.scale(1.0 / 16),
                    Layer.convolution(16, 3),
                    Layer.relu(),
                    Layer.convolution(32, 3),
                    Layer.relu(),
                    Layer.maxPooling(2),
                    Layer.flatten(),
                    Layer.dropout(0.25))
            .withOptimiser(Optimiser.adam(0.01).withDecay(Optimiser.Decay.COSINE))
            .withEpochs(12)
            .withBatch(64)
            .withShards(2);

    /** @param digest of the weights */
    public record Fold(double accuracy, String digest) {
        public static Fold of(Evaluation evaluation, Model model) {
            return new Fold(evaluation.accuracy(), ((OnnxModel) model).digest());
        }
    }

    private Digits() {}

    static Task<List<Fold>> folds(Network network, Dataset digits) {
        return Task.gather(digits.folds(FOLDS, 0).stream()
                .map(split -> fold(network, split))
                .toList());
    }

    private static Task<Fold> fold(Network network, Split split) {
        Task<Model> model = network.fit(split.training());
        return Task.combine(Fold::of, Evaluation.of(model, split.test()), model);
    }
}
