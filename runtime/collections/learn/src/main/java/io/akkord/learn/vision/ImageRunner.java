package io.akkord.learn.vision;

import io.akkord.image.Image;
import io.akkord.image.Processed;
import io.akkord.image.raster.Raster;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Tensor;
import io.akkord.learn.internal.image.FittedImage;
import io.akkord.learn.internal.image.ImageBatches;
import io.akkord.learn.internal.image.Placement;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.ImageInput;
import io.akkord.learn.onnx.internal.LoadedNetwork;
import io.akkord.learn.onnx.internal.NetworkFiles;
import io.akkord.learn.onnx.internal.OnnxSession;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Prepares images, runs a network on batches of them, and decodes its outputs. It keeps the network loaded until it is closed. */
final class ImageRunner<T> implements AutoCloseable {

    /** On a processor, larger batches fall out of its caches and gain nothing. */
    private static final int PIXELS_OF_A_BATCH = 200_000;

    private static final int MOST_OF_A_BATCH = 64;

    private final ImageModel<T> model;
    private final OnnxSession session;
    private final LoadedNetwork loaded;
    private final String inputName;
    private final ImageInput input;

    /** The batch size of the file, which is -1 if it is dynamic, and 0 if the input has no batch axis. */
    private final int declaredBatch;

    private ImageRunner(ImageModel<T> model, OnnxSession session) {
        this.model = model;
        this.session = session;
        loaded = session.network();
        List<Tensor.Spec> open = loaded.inputs().stream()
                .filter(each -> !model.network().constants().containsKey(each.name()))
                .toList();
        if (open.size() != 1) {
            throw new LearnException("the network takes " + open
                    + "; give all inputs but that of the image a value with OnnxNetwork.withInput");
        }
        List<Integer> shape = open.getFirst().shape();
        boolean hasBatch = shape.size() > 3;
        inputName = open.getFirst().name();
        input = ImageInput.of(
                shape.subList(hasBatch ? 1 : 0, shape.size()),
                open.getFirst().type(),
                loaded.pixels().complete(model.preprocessing()));
        declaredBatch = hasBatch ? shape.getFirst() : 0;
    }

    static <T> ImageRunner<T> of(ImageModel<T> model) {
        OnnxNetwork network = model.network();
        OnnxSession session = NetworkFiles.open(network.url(), network.bytes(), network.digest(), network.layer());
        try {
            return new ImageRunner<>(model, session);
        } catch (RuntimeException e) {
            session.close();
            throw e;
        }
    }

    T apply(Image image) {
        return decoded(List.of(fit(image))).getFirst();
    }

    Stream<Processed<T>> applyAll(Iterator<Image> images) {
        Iterator<Processed<T>> results =
                ImageBatches.of(images, model.onDamage(), mostImages(), this::fit, this::decoded);
        return StreamSupport.stream(Spliterators.spliteratorUnknownSize(results, Spliterator.ORDERED), false);
    }

    /** Runs the network on a gray ramp, and returns the preprocessing as it is applied. A user's function is not called. */
    ImagePreprocessing probe() {
        Raster ramp = Raster.black(input.pixels().width(), input.pixels().height(), 1);
        for (int at = 0; at < ramp.pixels().length; at++) {
            ramp.pixels()[at] = (byte) (at * 256L / ramp.pixels().length);
        }
        Placement whole = new Placement(ramp.width(), ramp.height(), 0, 0, ramp.width(), ramp.height());
        NetworkOutput output = outputs(List.of(new FittedImage(ramp, whole))).getFirst();
        Decoder<?> decoder = model.decoder();
        if (!(decoder instanceof FunctionDecoder<?>) && !(decoder instanceof BoxDecoder boxes && boxes.callsUser())) {
            decode(output);
        }
        return input.preprocessing();
    }

    private int mostImages() {
        if (declaredBatch >= 0 || !loaded.keepsFirstAxis()) {
            return Math.max(1, declaredBatch);
        }
        int usual = PIXELS_OF_A_BATCH / (input.pixels().width() * input.pixels().height());
        return model.batchSize() > 0 ? model.batchSize() : Math.clamp(usual, 1, MOST_OF_A_BATCH);
    }

    private FittedImage fit(Image image) {
        return FittedImage.of(image, input.pixels(), Optional.of(input.preprocessing()));
    }

    private List<T> decoded(List<FittedImage> images) {
        return outputs(images).stream().map(this::decode).toList();
    }

    private T decode(NetworkOutput output) {
        try {
            return model.decoder().decode(output);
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
        Map<String, Tensor> inputs = new HashMap<>(model.network().constants());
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
            outputs.add(new NetworkOutput(own, loaded.logits(), input, image.placement(), model.classes()));
        }
        return outputs;
    }

    @Override
    public void close() {
        session.close();
    }

    private static Tensor partOf(String name, Tensor batch, int index, int length) {
        if (length == 1) {
            return batch;
        }
        if (batch.shape().isEmpty() || batch.shape().getFirst() != length) {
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
