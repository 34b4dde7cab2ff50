package io.akkord.learn.network;

import io.akkord.api.StableHash;
import io.akkord.learn.network.Architecture.Parameter;
import io.akkord.learn.network.Architecture.Placed;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.bytedeco.javacpp.FloatPointer;
import org.bytedeco.javacpp.PointerScope;
import org.bytedeco.pytorch.Tensor;
import org.bytedeco.pytorch.TensorOptional;
import org.bytedeco.pytorch.TensorVector;
import org.bytedeco.pytorch.global.torch;

/**
 * Gradients, by libtorch. All native memory belongs to a scope: that of a call, or that which ends when this is closed. For one
 * thread, in a try with resources.
 */
final class Backpropagation implements AutoCloseable {
    private static final long NO_REDUCTION = 0;
    private static final long NO_CLASS = -100;

    private final Plan plan;
    private final Architecture architecture;
    private final List<Parameter> parameters;
    private final int weightCount;
    private final boolean isOnGpu;
    private final PointerScope scope;

    /** In the processor's memory. Copying to a GPU is an operation like others, so that gradients come back by themselves. */
    private final Tensor[] leaves;

    private final FloatPointer[] memory;

    Backpropagation(Plan plan) {
        this.plan = plan;
        architecture = plan.architecture();
        parameters = architecture.parameters();
        weightCount = architecture.weights();
        isOnGpu = Libtorch.enter(plan.network().device());
        scope = new PointerScope();
        try {
            leaves = parameters.stream().map(each -> torch.empty(each.shape())).toArray(Tensor[]::new);
            memory = Stream.of(leaves).map(Tensor::data_ptr_float).toArray(FloatPointer[]::new);
            Stream.of(leaves).forEach(Tensor::requires_grad_);
        } catch (RuntimeException | OutOfMemoryError failed) {
            scope.close();
            throw failed;
        }
    }

    private void load(float[] weights) {
        for (int i = 0; i < memory.length; i++) {
            memory[i].put(weights, parameters.get(i).offset(), parameters.get(i).count());
        }
    }

    /** Returns the loss of the network as it predicts, which is without dropout. */
    double loss(float[] weights, Batch batch) {
        load(weights);
        try (PointerScope call = new PointerScope()) {
            return total(batch, false).item_double();
        }
    }

    private Tensor total(Batch batch, boolean drops) {
        return losses(forward(batch, drops), batch).dot(tensor(batch.shares(), batch.count()));
    }

    Gradient gradient(float[] weights, Batch batch) {
        load(weights);
        try (PointerScope call = new PointerScope()) {
            Tensor loss = total(batch, true);
            TensorVector slopes = torch.grad(new TensorVector(loss), new TensorVector(leaves));
            float[] gradient = new float[weightCount];
            for (int i = 0; i < leaves.length; i++) {
                Parameter parameter = parameters.get(i);
                slopes.get(i).contiguous().data_ptr_float().get(gradient, parameter.offset(), parameter.count());
            }
            return new Gradient(gradient, loss.item_double(), batch.count());
        }
    }

    private Tensor forward(Batch batch, boolean drops) {
        Tensor numbers = tensor(batch.features(), Architecture.ofRows(batch.count(), plan.shape()));
        Iterator<Tensor> unused = Stream.of(leaves).map(this::onDevice).iterator();
        for (int depth = 0; depth < architecture.layers().size(); depth++) {
            Placed placed = architecture.layers().get(depth);
            if (drops && placed.layer() instanceof Layer.Dropout dropout) {
                float[] mask = mask(dropout, depth, batch, (int) Architecture.size(placed.input()));
                numbers = numbers.mul(tensor(mask, Architecture.ofRows(batch.count(), placed.input())));
            } else if (placed.parameters().isEmpty()) {
                numbers = fixed(placed, numbers, batch.count());
            } else {
                numbers = weighted(placed.layer(), numbers, unused.next(), unused.next());
            }
        }
        return numbers;
    }

    private static Tensor weighted(Layer layer, Tensor numbers, Tensor kernel, Tensor bias) {
        if (layer instanceof Layer.Convolution filters) {
            return torch.conv2d(
                    numbers,
                    kernel,
                    new TensorOptional(bias),
                    square(filters.stride()),
                    square(filters.padding()),
                    square(1),
                    1);
        }
        return torch.linear(numbers, kernel, bias);
    }

    private Tensor fixed(Placed placed, Tensor numbers, int rows) {
        if (placed.layer() instanceof Layer.Activation activation) {
            return switch (activation) {
                case RELU -> torch.relu(numbers);
                case LEAKY_RELU -> torch.leaky_relu(numbers);
                case GELU -> torch.gelu(numbers);
                case TANH -> torch.tanh(numbers);
                case SIGMOID -> torch.sigmoid(numbers);
            };
        }
        if (placed.layer() instanceof Layer.Pooling pooling) {
            long[] size = square(pooling.size());
            return pooling.averages() ? torch.avg_pool2d(numbers, size) : torch.max_pool2d(numbers, size);
        }
        if (placed.layer() instanceof Layer.Scale scale) {
            return numbers.mul(tensor(new float[] {(float) scale.factor()}, 1));
        }
        return placed.input().equals(placed.output())
                ? numbers
                : numbers.reshape(Architecture.ofRows(rows, placed.output()));
    }

    private static long[] square(long side) {
        return new long[] {side, side};
    }

    private static float[] mask(Layer.Dropout dropout, int depth, Batch batch, int width) {
        float[] mask = new float[Math.multiplyExact(batch.count(), width)];
        float kept = (float) (1 / (1 - dropout.share()));
        for (int row = 0; row < batch.count(); row++) {
            long seed = StableHash.draw(batch.seeds()[row], depth);
            for (int i = 0; i < width; i++) {
                mask[row * width + i] = SeededRandom.uniform(seed, i) < dropout.share() ? 0 : kept;
            }
        }
        return mask;
    }

    /** One for each row. */
    private Tensor losses(Tensor outputs, Batch batch) {
        Tensor labels = tensor(batch.labels(), batch.count());
        Loss loss = plan.loss();
        return switch (loss.kind()) {
            case CROSS_ENTROPY ->
                torch.nll_loss(
                        outputs.log_softmax(1),
                        labels.to(torch.ScalarType.Long),
                        new TensorOptional(),
                        NO_REDUCTION,
                        NO_CLASS);
            case SQUARED -> torch.mse_loss(outputs.flatten(), labels, NO_REDUCTION);
            case ABSOLUTE -> torch.l1_loss(outputs.flatten(), labels, NO_REDUCTION);
            case HUBER ->
                torch.huber_loss(
                        outputs.flatten(),
                        labels,
                        NO_REDUCTION,
                        loss.threshold() / plan.totals().deviation());
        };
    }

    /** In memory of libtorch's own, which is always aligned alike: the last bits of a product depend on that. */
    private Tensor tensor(float[] values, long... shape) {
        Tensor tensor = torch.empty(shape);
        tensor.data_ptr_float().put(values);
        return onDevice(tensor);
    }

    private Tensor onDevice(Tensor tensor) {
        return isOnGpu ? tensor.cuda() : tensor;
    }

    @Override
    public void close() {
        scope.close();
    }
}
