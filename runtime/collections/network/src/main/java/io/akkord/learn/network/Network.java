package io.akkord.learn.network;

import io.akkord.api.Task;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.internal.fitting.Require;
import io.akkord.learn.model.Learner;
import io.akkord.learn.model.Model;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Trains a feedforward neural network for classification or regression with libtorch.
 *
 * <p>You specify the hidden layers, and Akkord appends a dense output layer that matches the target. Features must be
 * numeric without missing values, and should be scaled. The result is an {@link io.akkord.learn.onnx.OnnxModel}, which
 * predicts without libtorch.
 *
 * <pre>{@code
 * Dataset data = Datasets.in(akkord).of(Tables.in(akkord).csv("wine.csv")).classes("cultivar");
 * Learner learner = Prepare.steps(Prepare.scale()).then(Network.dense(64, 32).withEarlyStopping(10));
 * Model model = akkord.compute(learner.fit(data));
 * }</pre>
 *
 * @param layers the hidden layers in order
 * @param optimiser the optimizer and its learning rate
 * @param loss the loss, or empty to use cross-entropy for classification and the squared error for regression
 * @param epochs the maximum number of passes over the training rows
 * @param batch the maximum number of rows per training step
 * @param shards the number of tasks that share each training step
 * @param augmentation the image augmentation, if any
 * @param device the device that computes gradients
 * @param seed the seed for initial weights, row order, dropout, augmentation and the validation split
 * @param validation the validation settings, if rows are held out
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
        Optional<Validation> validation)
        implements Learner {

    private static final int MOST_SHARDS = 256;
    private static final double VALIDATION_SHARE = 0.1;

    /**
     * Configures validation during training.
     *
     * @param share the fraction of the rows to hold out
     * @param patience the number of epochs without improvement after which training stops, or 0 to disable early
     *     stopping
     */
    public record Validation(double share, int patience) {
        /** Creates the settings, requiring a fraction strictly between 0 and 1 and a non-negative patience. */
        public Validation {
            Require.that(share > 0 && share < 1, "the validation share", share, "a number between 0 and 1");
            Require.atLeast("the patience", patience, 0);
        }
    }

    /** Creates a learner without validation. */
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

    /** Creates a learner, requiring a positive epoch count, a positive batch size, and 1 to 256 shards. */
    public Network {
        layers = List.copyOf(layers);
        Require.atLeast("the number of epochs", epochs, 1);
        Require.atLeast("the size of a batch", batch, 1);
        Require.that(shards >= 1 && shards <= MOST_SHARDS, "the number of shards", shards, "1 to " + MOST_SHARDS);
    }

    /**
     * Creates a network with the given hidden layers. By default, training uses Adam with a learning rate of 0.001, 200
     * epochs, batches of 200 rows, and one shard.
     *
     * <p>The layers are checked against the shape of the rows when you call {@link #fit}.
     *
     * <pre>{@code
     * Network network = Network.of(Layer.flatten(), Layer.dense(128), Layer.relu()).withEpochs(50);
     * }</pre>
     *
     * @param layers the hidden layers in order, without the output layer, which Akkord appends
     */
    public static Network of(Layer... layers) {
        return new Network(
                List.of(layers), Optimiser.adam(0.001), Optional.empty(), 200, 200, 1, Optional.empty(), Device.ANY, 0);
    }

    /**
     * Creates a multilayer perceptron with ReLU activations and the given layer sizes ({@code hidden_layer_sizes} in
     * scikit-learn).
     *
     * <p>Each row is flattened first, so the network also accepts images. The training defaults are those of
     * {@link #of}.
     *
     * @param units the number of units in each hidden layer, starting at the input
     */
    public static Network dense(int... units) {
        Stream<Layer> hidden = IntStream.of(units).boxed().flatMap(each -> Stream.of(Layer.dense(each), Layer.relu()));
        return of(Stream.concat(Stream.of(Layer.flatten()), hidden).toArray(Layer[]::new));
    }

    /** Returns a copy with the given optimizer. The default is {@code Optimiser.adam(0.001)}. */
    public Network withOptimiser(Optimiser value) {
        return new Network(layers, value, loss, epochs, batch, shards, augmentation, device, seed, validation);
    }

    /**
     * Returns a copy with the given loss function, which must suit the dataset's target.
     *
     * @param value the loss that replaces the default, which is cross-entropy for classification and the squared error
     *     for regression
     */
    public Network withLoss(Loss value) {
        return new Network(
                layers, optimiser, Optional.of(value), epochs, batch, shards, augmentation, device, seed, validation);
    }

    /**
     * Returns a copy with the given number of epochs ({@code max_iter} in scikit-learn). The default is 200.
     *
     * @param value the maximum number of passes over the training rows
     * @throws io.akkord.learn.data.LearnException if {@code value} is less than 1
     * @see #withEarlyStopping
     */
    public Network withEpochs(int value) {
        return new Network(layers, optimiser, loss, value, batch, shards, augmentation, device, seed, validation);
    }

    /**
     * Returns a copy with the given maximum batch size ({@code batch_size} in scikit-learn). The default is 200 rows.
     *
     * @param rows the number of rows per training step, counted over all {@linkplain #withShards shards}
     * @throws io.akkord.learn.data.LearnException if {@code rows} is less than 1
     */
    public Network withBatch(int rows) {
        return new Network(layers, optimiser, loss, epochs, rows, shards, augmentation, device, seed, validation);
    }

    /**
     * Returns a copy that divides each batch among 1 to 256 parallel tasks. The default is 1. The shard count affects
     * the rounding of the weights, whereas the number of workers does not.
     */
    public Network withShards(int value) {
        return new Network(layers, optimiser, loss, epochs, batch, value, augmentation, device, seed, validation);
    }

    /** Returns a copy that randomly alters training images, which must have 1 or 3 channels. */
    public Network withAugmentation(Augmentation value) {
        return new Network(
                layers, optimiser, loss, epochs, batch, shards, Optional.of(value), device, seed, validation);
    }

    /** Returns a copy that computes gradients on the given device. The default is {@link Device#ANY}. */
    public Network withDevice(Device value) {
        return new Network(layers, optimiser, loss, epochs, batch, shards, augmentation, value, seed, validation);
    }

    /**
     * Returns a copy with the given random seed ({@code random_state} in scikit-learn). The default is 0.
     *
     * @param value the seed for initial weights, row order, dropout, augmentation and the validation split
     */
    public Network withSeed(long value) {
        return new Network(layers, optimiser, loss, epochs, batch, shards, augmentation, device, value, validation);
    }

    /**
     * Returns a copy that stops when the validation loss has not improved for {@code patience} epochs, and keeps the
     * weights of the best epoch.
     *
     * <p>Early stopping is disabled by default. The validation losses are available from {@link Model#learningCurve()}.
     *
     * @param patience the number of epochs to wait for an improvement ({@code n_iter_no_change} in scikit-learn)
     * @throws io.akkord.learn.data.LearnException if {@code patience} is less than 1
     * @see #withValidationShare
     */
    public Network withEarlyStopping(int patience) {
        Require.atLeast("the patience", patience, 1);
        return with(new Validation(validation.map(Validation::share).orElse(VALIDATION_SHARE), patience));
    }

    /**
     * Returns a copy that holds out the given fraction of the rows and records a
     * {@linkplain Model#learningCurve() learning curve}. Early stopping holds out 0.1 by default.
     *
     * <p>The validation rows are not used for fitting. Validation does not shorten training unless you also call
     * {@link #withEarlyStopping}.
     *
     * @param share a fraction strictly between 0 and 1 ({@code validation_fraction} in scikit-learn)
     * @throws io.akkord.learn.data.LearnException if the fraction is out of range
     */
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
