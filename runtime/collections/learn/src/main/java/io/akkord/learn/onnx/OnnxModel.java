package io.akkord.learn.onnx;

import io.akkord.api.internal.Added;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.fitting.Digests;
import io.akkord.learn.fitting.Exportable;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictor;
import io.akkord.learn.onnx.format.OnnxCheck;
import io.akkord.learn.onnx.format.OnnxEdits;
import io.akkord.learn.onnx.format.OnnxFile;
import io.akkord.learn.onnx.internal.OnnxPredictor;
import io.akkord.learn.onnx.internal.OnnxSignature;
import io.akkord.learn.onnx.internal.StepExport;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * A model as one ONNX file: a trained network, or what another tool has exported. Its output of labels gives the class,
 * if it has one. Its first output of floating-point numbers has a number for each row, or one for each class.
 *
 * @param bytes of the file; they are shared, not copied: leave them alone
 * @param givesScores whether the outputs for classes are logits, which a softmax has yet to turn into probabilities
 * @param images is present if rows are the pixels of images, which are preprocessed in this way
 */
public record OnnxModel(
        Layout layout,
        Target target,
        byte[] bytes,
        boolean givesScores,
        @Added Optional<ImagePreprocessing> images,
        @Added Optional<LearningCurve> learningCurve)
        implements Model, Exportable {
    private static final String FILE = "model.onnx";
    private static final String SOFTMAX = "softmax";
    private static final String IMAGES = "images";
    private static final String CURVE = "learningCurve";

    public OnnxModel(Layout layout, Target target, byte[] bytes, boolean givesScores) {
        this(layout, target, bytes, givesScores, Optional.empty(), Optional.empty());
    }

    public OnnxModel {
        OnnxCheck.requireSelfContained(bytes);
        if (target.kind() == Target.Kind.NONE
                || (target.hasClasses() && target.classes().size() < 2)) {
            throw new LearnException("the target of the ONNX model is " + target
                    + "; give a number, or two or more classes in the order of its outputs");
        }
    }

    /**
     * Reads the file of another tool. The numbers of a single input go by position, and several inputs go by their names. The classes
     * are those that the file lists. If it lists none, one number for a row is the prediction, and several are the probabilities of
     * the classes {@code 0}, {@code 1} and so on.
     */
    public static OnnxModel of(byte[] file) {
        OnnxCheck.requireSelfContained(file);
        OnnxFile parsed = new OnnxFile(file);
        parsed.metadata(OnnxEdits.MISSING_STEPS).ifPresent(steps -> {
            throw new LearnException("the ONNX file takes prepared features, and does not include these steps: " + steps
                    + "; load the folder that it was saved in");
        });
        OnnxSignature signature = OnnxSignature.of(parsed, Optional.empty());
        return new OnnxModel(signature.layout(), signature.target(), file, false);
    }

    /** Renames the classes, in the order in which {@link #target()} has them. */
    public OnnxModel withClasses(List<String> names) {
        return new OnnxModel(layout, target.withClasses(names), bytes, givesScores, images, learningCurve);
    }

    /** Names the features, by which the columns of tables are found: first the numbers of {@link #layout()}, then its texts. */
    public OnnxModel withFeatures(List<String> names) {
        int numbers = names.size() - layout.texts().size();
        if (!layout.texts().isEmpty() && numbers != layout.width()) {
            throw new LearnException("the model takes the numbers " + layout.numbers() + " and the texts "
                    + layout.texts() + "; give a name for each, in this order");
        }
        Layout named = new Layout(layout.shape(), names.subList(0, numbers), names.subList(numbers, names.size()));
        return new OnnxModel(named, target, bytes, givesScores, images, learningCurve);
    }

    /**
     * Makes a pretrained network take images. Its rows are then {@link io.akkord.learn.data.Pixels}, even if the file has its channels
     * last. The size of the preprocessing must be that of the file, unless the file leaves its sides open.
     */
    public OnnxModel withImages(ImagePreprocessing preprocessing) {
        Optional<ImagePreprocessing> given = Optional.of(preprocessing);
        return new OnnxModel(
                OnnxSignature.of(new OnnxFile(bytes), given).layout(),
                target,
                bytes,
                givesScores,
                given,
                learningCurve);
    }

    /** Turns logits, which classifiers of PyTorch give, into probabilities. A file that evidently gives none stays as it is. */
    public OnnxModel withSoftmax() {
        if (!target.hasClasses()) {
            throw new LearnException(
                    "\"" + target.name() + "\" is a number, and a softmax is for classes; leave it out");
        }
        return OnnxSignature.of(new OnnxFile(bytes), images).rulesOutLogits()
                ? this
                : new OnnxModel(layout, target, bytes, true, images, learningCurve);
    }

    /** The SHA-256 of the file, in hexadecimal: equal for equal layers and weights. */
    public String digest() {
        return Digests.of(bytes);
    }

    @Override
    public Predictor predictor() {
        return new OnnxPredictor(this, new OnnxFile(bytes), givesScores, images);
    }

    @Override
    public Optional<Model> including(Layout raw, List<Transform> steps) {
        return images.isPresent()
                ? Optional.empty()
                : StepExport.before(new OnnxFile(bytes), raw, steps)
                        .map(file -> new OnnxModel(raw, target, file, givesScores, images, learningCurve));
    }

    @Override
    public void writeLacking(List<String> steps, ModelWriter out) throws IOException {
        writeWith(OnnxEdits.markedAsLacking(new OnnxFile(bytes), steps), out);
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        writeWith(bytes, out);
    }

    private void writeWith(byte[] file, ModelWriter out) throws IOException {
        out.setting(SOFTMAX, givesScores);
        images.ifPresent(value -> out.setting(IMAGES, value));
        learningCurve.ifPresent(value -> out.setting(CURVE, value));
        out.file(FILE, file);
    }

    public static OnnxModel read(ModelReader in) throws IOException {
        return new OnnxModel(
                in.layout(),
                in.target(),
                OnnxEdits.unmarked(new OnnxFile(in.file(FILE))),
                in.setting(SOFTMAX, Boolean.class),
                optional(in, IMAGES, ImagePreprocessing.class),
                optional(in, CURVE, LearningCurve.class));
    }

    private static <T> Optional<T> optional(ModelReader in, String name, Class<T> type) {
        return in.has(name) ? Optional.of(in.setting(name, type)) : Optional.empty();
    }
}
