package io.akkord.learn.onnx;

import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.fitting.Digests;
import io.akkord.learn.internal.fitting.Exportable;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictor;
import io.akkord.learn.onnx.internal.DeclaredPixels;
import io.akkord.learn.onnx.internal.OnnxJar;
import io.akkord.learn.onnx.internal.OnnxPredictor;
import io.akkord.learn.onnx.internal.OnnxSignature;
import io.akkord.learn.onnx.internal.SavedPreprocessing;
import io.akkord.learn.onnx.internal.StepExport;
import io.akkord.learn.onnx.internal.format.OnnxCheck;
import io.akkord.learn.onnx.internal.format.OnnxEdits;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Runs a self-contained ONNX file, which Akkord trained or another tool exported.
 *
 * <p>If the file has a label output, that output determines the class. The first floating-point output provides one
 * value per row, or one value per class. For detectors and other networks, use {@link OnnxNetwork}.
 * Arrays are shared rather than copied, so do not modify them.
 *
 * <pre>{@code
 * Model classifier = OnnxModel.of(Files.readAllBytes(Path.of("resnet.onnx")))
 *         .withSoftmax()
 *         .withImages(ImagePreprocessing.imageNet());
 * }</pre>
 *
 * @param layout the features that the model accepts
 * @param target the label that the model predicts
 * @param bytes the contents of the ONNX file
 * @param givesScores whether the outputs are logits to which a softmax must be applied
 * @param images the image preprocessing, if the input rows are pixels
 * @param learningCurve the loss per epoch, if training recorded it
 */
public record OnnxModel(
        Layout layout,
        Target target,
        byte[] bytes,
        boolean givesScores,
        Optional<ImagePreprocessing> images,
        Optional<LearningCurve> learningCurve)
        implements Model, Exportable {
    private static final String FILE = "model.onnx";
    private static final String SOFTMAX = "softmax";
    private static final String CURVE = "learningCurve";

    /** Creates a model without image preprocessing or a learning curve. */
    public OnnxModel(Layout layout, Target target, byte[] bytes, boolean givesScores) {
        this(layout, target, bytes, givesScores, Optional.empty(), Optional.empty());
    }

    /** Creates a model, requiring a self-contained file and either a regression target or at least two classes. */
    public OnnxModel {
        OnnxCheck.requireSelfContained(bytes);
        if (target.kind() == Target.Kind.NONE
                || (target.hasClasses() && target.classes().size() < 2)) {
            throw new LearnException("the target of the ONNX model is " + target
                    + "; give a number, or two or more classes in the order of its outputs");
        }
    }

    /**
     * Creates a model from the contents of an ONNX file that another tool exported.
     *
     * <p>The features of a single numeric input are matched by position, and multiple inputs are matched by name. Class
     * names come from the file. If the file lists no classes, a single output value is a regression result, and
     * multiple values are the probabilities of the classes {@code 0}, {@code 1} and so on.
     *
     * @throws LearnException if the file is damaged or has unsupported inputs or outputs
     */
    public static OnnxModel of(byte[] file) {
        OnnxCheck.requireSelfContained(file);
        OnnxFile parsed = new OnnxFile(file);
        parsed.metadata(OnnxEdits.MISSING_STEPS).ifPresent(steps -> {
            throw new LearnException("the ONNX file takes prepared features, and does not include these steps: " + steps
                    + "; load the directory that it was saved in");
        });
        OnnxJar.require();
        OnnxSignature signature = OnnxSignature.of(parsed, Optional.empty());
        return new OnnxModel(signature.layout(), signature.target(), file, false);
    }

    /** Returns a copy with new class names, in the order of the classes of {@link #target()}. */
    public OnnxModel withClasses(List<String> names) {
        return new OnnxModel(layout, target.withClasses(names), bytes, givesScores, images, learningCurve);
    }

    /**
     * Returns a copy with feature names that are matched to table columns. List the numeric features of
     * {@link #layout()} first, followed by the string features.
     */
    public OnnxModel withFeatures(List<String> names) {
        int numbers = names.size() - layout.texts().size();
        if (!layout.texts().isEmpty() && numbers != layout.width()) {
            throw new LearnException("the model takes the numbers " + layout.numbers() + " and the strings "
                    + layout.texts() + "; give a name for each, in this order");
        }
        Layout named = new Layout(layout.shape(), names.subList(0, numbers), names.subList(numbers, names.size()));
        return new OnnxModel(named, target, bytes, givesScores, images, learningCurve);
    }

    /**
     * Returns a copy that accepts images with the given preprocessing. Input rows then use the
     * {@link io.akkord.learn.data.Pixels} format, even if the file expects channels last. The image size must match the
     * file unless its dimensions are dynamic. A range or channel order that the file declares applies unless you set one.
     */
    public OnnxModel withImages(ImagePreprocessing preprocessing) {
        OnnxJar.require();
        OnnxFile file = new OnnxFile(bytes);
        Optional<ImagePreprocessing> given = Optional.of(DeclaredPixels.of(file).complete(preprocessing));
        return new OnnxModel(OnnxSignature.of(file, given).layout(), target, bytes, givesScores, given, learningCurve);
    }

    /**
     * Returns a model that converts logits, such as the outputs of a PyTorch classifier, to probabilities. The model is
     * unchanged if its outputs are recognizably not logits.
     *
     * @throws LearnException if the model is a regression model
     */
    public OnnxModel withSoftmax() {
        if (!target.hasClasses()) {
            throw new LearnException(
                    "\"" + target.name() + "\" is a number, and a softmax is for classes; leave it out");
        }
        OnnxJar.require();
        return OnnxSignature.of(new OnnxFile(bytes), images).rulesOutLogits()
                ? this
                : new OnnxModel(layout, target, bytes, true, images, learningCurve);
    }

    /**
     * Returns the hexadecimal SHA-256 hash of the ONNX file, which is equal for networks with equal layers and weights.
     */
    public String digest() {
        return Digests.of(bytes);
    }

    @Override
    public Optional<ImagePreprocessing> imagePreprocessing() {
        return images;
    }

    @Override
    public Predictor predictor() {
        OnnxJar.require();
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
        images.ifPresent(value -> SavedPreprocessing.write(value, out));
        learningCurve.ifPresent(value -> out.setting(CURVE, value));
        out.file(FILE, file);
    }

    /** Reads the saved form of an ONNX model. Applications call {@code Models.load} instead. */
    public static OnnxModel read(ModelReader in) throws IOException {
        return new OnnxModel(
                in.layout(),
                in.target(),
                OnnxEdits.unmarked(new OnnxFile(in.file(FILE))),
                in.setting(SOFTMAX, Boolean.class),
                SavedPreprocessing.isIn(in) ? Optional.of(SavedPreprocessing.read(in)) : Optional.empty(),
                SavedPreprocessing.optional(in, CURVE, LearningCurve.class));
    }
}
