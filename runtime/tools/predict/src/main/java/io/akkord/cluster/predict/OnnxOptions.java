package io.akkord.cluster.predict;

import io.akkord.api.internal.EncodedText;
import io.akkord.learn.Models;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.model.Model;
import io.akkord.learn.onnx.OnnxModel;
import io.akkord.learn.onnx.internal.OnnxSignature;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that say what an ONNX file does not say about itself. */
final class OnnxOptions {

    @Mixin
    private final ImageOptions images = new ImageOptions();

    @Option(names = "--softmax", description = "Converts the logits that an ONNX model outputs to probabilities.")
    private boolean softmax;

    @Option(
            names = "--classes",
            split = ",",
            paramLabel = "NAME",
            description = "Names the classes of an ONNX or LightGBM model, in class index order.")
    private List<String> classes = new ArrayList<>();

    @Option(
            names = "--classes-file",
            paramLabel = "FILE",
            description = "Reads the class names from a local file that has one name per line.")
    private @Nullable Path classesFile;

    @Option(
            names = "--features",
            split = ",",
            paramLabel = "COLUMN",
            description = "Lists the input columns of an ONNX model in the model's order, with numeric columns before"
                    + " string columns.")
    private List<String> features = new ArrayList<>();

    /**
     * Returns the model as the flags describe it.
     *
     * @param guessesImages whether a bare file is applied to images, so that what the flags leave open has to be assumed
     * @param remarks is told how images are preprocessed
     */
    Model applyTo(Model loaded, boolean guessesImages, Consumer<String> remarks) {
        boolean namesClasses = !classes.isEmpty() || classesFile != null;
        if (!(loaded instanceof OnnxModel onnx)) {
            if (softmax || !features.isEmpty() || images.isGiven()) {
                throw new LearnException(
                        "the flags for the softmax, features and images are for ONNX files, and this model is not one; leave them out");
            }
            return namesClasses ? Models.withClasses(loaded, classNames()) : loaded;
        }
        OnnxModel model = softmax ? onnx.withSoftmax() : onnx;
        if (guessesImages
                && !softmax
                && OnnxSignature.of(new OnnxFile(onnx.bytes()), Optional.empty())
                        .givesLogits()) {
            remarks.accept("assumed: the network outputs logits, so a softmax is applied");
            model = model.withSoftmax();
        }
        if (guessesImages || images.isGiven()) {
            model = images.applyTo(model, guessesImages && model.givesScores(), remarks);
        }
        if (namesClasses) {
            model = model.withClasses(classNames());
        }
        return features.isEmpty() ? model : model.withFeatures(features);
    }

    ImageOptions images() {
        return images;
    }

    /** Returns whether a flag is given that applies only to the column {@code prediction}. */
    boolean describesPrediction() {
        return softmax || !features.isEmpty();
    }

    List<String> classNames() {
        if (classesFile == null) {
            return classes;
        }
        if (!classes.isEmpty()) {
            throw new LearnException("both --classes and --classes-file are given; leave one out");
        }
        try {
            return distinct(EncodedText.decode(Files.readAllBytes(classesFile))
                    .strip()
                    .lines()
                    .map(String::strip)
                    .toList());
        } catch (CharConversionException e) {
            throw new LearnException(classesFile + " " + e.getMessage() + "; save it as UTF-8", e);
        } catch (IOException e) {
            throw new LearnException(
                    "cannot read the classes from " + classesFile + "; give a local text file in UTF-8", e);
        }
    }

    /** ImageNet has two classes called "crane", and two that differ only in case, which the names of columns ignore. */
    private static List<String> distinct(List<String> names) {
        Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        List<String> all = new ArrayList<>();
        for (String name : names) {
            all.add(seen.add(name) ? name : name + " (" + all.size() + ")");
        }
        return all;
    }
}
