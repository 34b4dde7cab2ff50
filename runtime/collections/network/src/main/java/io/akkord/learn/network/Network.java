package io.akkord.learn.network;

import io.akkord.api.Task;
import io.akkord.api.internal.Added;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A neural network, for classes or a number. The layers are the hidden ones: a dense layer with an output for each class, or one for
 * the number, follows by itself. What it fits is an {@link io.akkord.learn.onnx.OnnxModel}, which needs no libtorch.
 *
 * @param loss none for that which fits the target: cross-entropy, or squared
 * @param batch the rows of one step, at most
 * @param shards into how many tasks each step is cut. The weights depend on it in their last bits, and never on the number of workers
 * @param seed of the first weights, the order of rows, dropout, augmentation and the choice of validation rows
 * @param validation is present if rows are set aside to measure the loss after each epoch
 */
public record Network(
        List<Layer> layers,
        Optimiser optimiser,
        Optional<Loss> loss,
        int epochs,
        int batch,
        int shards,
        Optional<Augmentation> augmentation,
        Device device,
        long seed,
        @Added Optional<Validation> validation)
        implements Learner {

    private static final int MOST_SHARDS = 256;
    private static final double VALIDATION_SHARE = 0.1;

    /**
     * How a training uses validation rows.
     *
     * @param patience after how many epochs without a lower validation loss the training stops; 0 if it does not stop early
     */
    public record Validation(double share, int patience) {
        public Validation {
            Require.that(share > 0 && share < 1, "the validation share", share, "a number between 0 and 1");
            Require.atLeast("the patience", patience, 0);
        }
    }

    public Network(
            List<Layer> layers,
            Optimiser optimiser,
            Optional<Loss> loss,
            int epochs,
            int batch,
            int shards,
            Optional<Augmentation> augmentation,
            Device device,
            long seed) {
        this(layers, optimiser, loss, epochs, batch, shards, augmentation, device, seed, Optional.empty());
    }

    public Network {
        layers = List.copyOf(layers);
        Require.atLeast("the number of epochs", epochs, 1);
        Require.atLeast("the size of a batch", batch, 1);
        Require.that(shards >= 1 && shards <= MOST_SHARDS, "the number of shards", shards, "1 to " + MOST_SHARDS);
    }

    /** With Adam at a rate of 0.001, for 200 epochs of batches of 200 rows, in one shard. */
    public static Network of(Layer... layers) {
        return new Network(
                List.of(layers), Optimiser.adam(0.001), Optional.empty(), 200, 200, 1, Optional.empty(), Device.ANY, 0);
    }

    /** A multilayer perceptron: dense layers of so many units, each with a ReLU. */
    public static Network dense(int... units) {
        Stream<Layer> hidden = IntStream.of(units).boxed().flatMap(each -> Stream.of(Layer.dense(each), Layer.relu()));
        return of(Stream.concat(Stream.of(Layer.flatten()), hidden).toArray(Layer[]::new));
    }

    public Network withOptimiser(Optimiser value) {
        return new Network(layers, value, loss, epochs, batch, shards, augmentation, device, seed, validation);
    }

    public Network withLoss(Loss value) {
        return new Network(
                layers, optimiser, Optional.of(value), epochs, batch, shards, augmentation, device, seed, validation);
    }

    public Network withEpochs(int value) {
        return new Network(layers, optimiser, loss, value, batch, shards, augmentation, device, seed, validation);
    }

    public Network withBatch(int rows) {
        return new Network(layers, optimiser, loss, epochs, rows, shards, augmentation, device, seed, validation);
    }

    public Network withShards(int value) {
        return new Network(layers, optimiser, loss, epochs, batch, value, augmentation, device, seed, validation);
    }

    public Network withAugmentation(Augmentation value) {
        return new Network(
                layers, optimiser, loss, epochs, batch, shards, Optional.of(value), device, seed, validation);
    }

    public Network withDevice(Device value) {
        return new Network(layers, optimiser, loss, epochs, batch, shards, augmentation, value, seed, validation);
    }

    public Network withSeed(long value) {
        return new Network(layers, optimiser, loss, epochs, batch, shards, augmentation, device, value, validation);
    }

    /** Stops when so many epochs in a row have not lowered the loss on validation rows, and keeps the weights of the best epoch. */
    public Network withEarlyStopping(int patience) {
        Require.atLeast("the patience", patience, 1);
        return with(new Validation(validation.map(Validation::share).orElse(VALIDATION_SHARE), patience));
    }

    /** Sets this share of the rows aside for validation, and records the {@link Model#learningCurve()}. Early stopping takes 0.1 by default. */
    public Network withValidationShare(double share) {
        return with(new Validation(share, validation.map(Validation::patience).orElse(0)));
    }

    private Network with(Validation value) {
        return new Network(
                layers, optimiser, loss, epochs, batch, shards, augmentation, device, seed, Optional.of(value));
    }

    @Override
    public Task<Model> fit(Dataset data) {
        data.neededBy("a network").numbers().everyValue().labels();
        loss.ifPresent(given -> data.neededBy("the loss " + given.kind()).labels(given.labels()));
        augmentation.ifPresent(given -> Augmentation.requireImages(data.layout()));
        Architecture.of(layers, data.layout().shape(), Plan.outputs(data.target()));
        return validation.isPresent() ? ValidatedTraining.of(this, data) : Training.of(this, data);
    }
}
