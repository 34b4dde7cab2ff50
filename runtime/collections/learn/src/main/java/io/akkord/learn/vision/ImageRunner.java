package io.akkord.learn.vision;

import java.util.ArrayList;
import java.util.Arrays;
import io.akkord.learn.internal.image.FittedImage;
import java.util.HashMap;
import io.akkord.image.Image;
import io.akkord.learn.internal.image.ImageBatches;
import io.akkord.learn.onnx.internal.ImageInput;
import io.akkord.learn.data.ImagePreprocessing;
import java.util.Iterator;
import io.akkord.learn.data.LearnException;
import java.util.LinkedHashMap;
import java.util.List;
import io.akkord.learn.onnx.internal.LoadedNetwork;
import java.util.Map;
import io.akkord.learn.onnx.internal.NetworkFiles;
import io.akkord.image.OnDamage;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.OnnxSession;
import java.util.Optional;
import io.akkord.learn.internal.image.Placement;
import io.akkord.image.Processed;
import io.akkord.image.raster.Raster;
import io.akkord.api.internal.Recorded;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import io.akkord.learn.data.Tensor;
/**
 * Prepares images, runs a network on batches of them, and decodes its outputs.
 *
 * @param batchSize is 0 unless the user has chosen one
 */
record ImageRunner<T>(
        OnnxNetwork network, ImagePreprocessing preprocessing, Decoder<T> decoder, List<String> classes, int batchSize) {

    /** On a processor, larger batches fall out of its caches and gain nothing. */
    private static final int PIXELS_OF_A_BATCH = 200_000;

    private static final int MOST_OF_A_BATCH = 64;

    static <T> ImageRunner<T> checked(OnnxNetwork network, ImagePreprocessing given, Decoder<T> decoder) {
        // A replay must not depend on the file, which may be gone.
        ImagePreprocessing complete = Recorded.value("the network " + network.digest() + " for " + given, () -> {
            try (OnnxSession session = open(network)) {
                ImagePreprocessing chosen = session.network().pixels().complete(given);
                ImageRunner<T> runner = new ImageRunner<>(network, chosen, decoder, List.of(), 0);
                return runner.new Run(session.network()).probe();
            }
        });
        return new ImageRunner<>(network, complete, decoder, List.of(), 0);
    }

    private static OnnxSession open(OnnxNetwork network) {
        return NetworkFiles.open(network.url(), network.bytes(), network.digest(), network.layer());
    }

    ImageRunner<T> withClasses(List<String> names) {
        ImageRunner<T> named = new ImageRunner<>(network, preprocessing, decoder, List.copyOf(names), batchSize);
        Recorded.value(names.size() + " classes of the network " + network.digest(), () -> {
            try (OnnxSession session = open(network)) {
                return named.new Run(session.network()).probe();
            }
        });
        return named;
    }

    ImageRunner<T> withBatchSize(int images) {
        return new ImageRunner<>(network, preprocessing, decoder, classes, images);
    }

    T apply(Image image) {
        try (OnnxSession session = open(network)) {
            Run run = new Run(session.network());
            return run.decoded(List.of(run.fit(image))).get(0);
        }
    }

    /** The network stays loaded until the stream is closed. */
    Stream<Processed<T>> applyAll(Iterator<Image> images, OnDamage onDamage) {
        OnnxSession session = open(network);
        try {
            Run run = new Run(session.network());
            Iterator<Processed<T>> results = ImageBatches.of(images, onDamage, run.mostImages(), run::fit, run::decoded);
            return StreamSupport.stream(Spliterators.spliteratorUnknownSize(results, Spliterator.ORDERED), false)
                    .onClose(session::close);
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    /** The use of a loaded network by one thread. */
    private final class Run {
        private final LoadedNetwork loaded;
        private final String inputName;
        private final ImageInput input;

        /** The batch size of the file, which is -1 if it is dynamic, and 0 if the input has no batch axis. */
        private final int declaredBatch;

        Run(LoadedNetwork loaded) {
            this.loaded = loaded;
            List<Tensor.Spec> open = loaded.inputs().stream()
                    .filter(each -> !network.constants().containsKey(each.name()))
                    .toList();
            if (open.size() != 1) {
                throw new LearnException("the network takes " + open
                        + "; give all inputs but that of the image a value with OnnxNetwork.withInput");
            }
            List<Integer> shape = open.get(0).shape();
            boolean hasBatch = shape.size() > 3;
            inputName = open.get(0).name();
            input = ImageInput.of(shape.subList(hasBatch ? 1 : 0, shape.size()), open.get(0).type(), preprocessing);
            declaredBatch = hasBatch ? shape.get(0) : 0;
        }

        int mostImages() {
            if (declaredBatch >= 0 || !loaded.keepsFirstAxis()) {
                return Math.max(1, declaredBatch);
            }
            int usual = PIXELS_OF_A_BATCH / (preprocessing.width() * preprocessing.height());
            return batchSize > 0 ? batchSize : Math.max(1, Math.min(MOST_OF_A_BATCH, usual));
        }

        FittedImage fit(Image image) {
            return FittedImage.of(image, input.pixels(), Optional.of(preprocessing));
        }

        /** Runs the network on a gray ramp, and returns the preprocessing as it is applied. A user's function is not called. */
        ImagePreprocessing probe() {
            Raster ramp = Raster.black(preprocessing.width(), preprocessing.height(), 1);
            for (int at = 0; at < ramp.pixels().length; at++) {
                ramp.pixels()[at] = (byte) (at * 256L / ramp.pixels().length);
            }
            Placement whole = new Placement(ramp.width(), ramp.height(), 0, 0, ramp.width(), ramp.height());
            NetworkOutput output = outputs(List.of(new FittedImage(ramp, whole))).get(0);
            if (!(decoder instanceof FunctionDecoder<T>) && !(decoder instanceof BoxDecoder boxes && boxes.callsUser())) {
                decode(output);
            }
            return input.preprocessing();
        }

        List<T> decoded(List<FittedImage> images) {
            return outputs(images).stream().map(this::decode).toList();
        }

        private T decode(NetworkOutput output) {
            try {
                return decoder.decode(output);
            } catch (RuntimeException e) {
                throw e;
            } catch (Exception e) {
                if (e instanceof InterruptedException) {
                    Thread.currentThread().interrupt();
                }
                throw new LearnException("the function of a decoder has failed: " + e, e);
            }
        }

        private List<NetworkOutput> outputs(List<FittedImage> images) {
            int length = Math.max(images.size(), declaredBatch);
            Tensor batch = input.tensor(images.stream().map(FittedImage::raster).toList(), length);
            Map<String, Tensor> inputs = new HashMap<>(network.constants());
            inputs.put(
                    inputName,
                    declaredBatch == 0
                            ? new Tensor(batch.type(), batch.shape().subList(1, 4), batch.bytes(), List.of())
                            : batch);
            Map<String, Tensor> all = loaded.run(inputs);
            List<NetworkOutput> outputs = new ArrayList<>();
            for (FittedImage image : images) {
                Map<String, Tensor> own = new LinkedHashMap<>();
                all.forEach((name, tensor) -> own.put(name, partOf(name, tensor, outputs.size(), length)));
                outputs.add(new NetworkOutput(own, loaded.logits(), input, image.placement(), classes));
            }
            return outputs;
        }
    }

    private static Tensor partOf(String name, Tensor batch, int index, int length) {
        if (length == 1) {
            return batch;
        }
        if (batch.shape().isEmpty() || batch.shape().get(0) != length) {
            throw new LearnException("the network gives " + name + ": " + batch + " for " + length
                    + " images, which cannot be divided among them; use withBatchSize(1), or export it for one image");
        }
        List<Integer> shape = new ArrayList<>(batch.shape());
        shape.set(0, 1);
        int bytes = batch.bytes().length / length;
        int strings = batch.strings().size() / length;
        return new Tensor(
                batch.type(),
                shape,
                Arrays.copyOfRange(batch.bytes(), index * bytes, (index + 1) * bytes),
                batch.strings().subList(index * strings, (index + 1) * strings));
    }
}
