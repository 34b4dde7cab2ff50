package io.akkord.learn.onnx.internal;

import ai.onnxruntime.OrtException;
import ai.onnxruntime.OrtSession;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.Logits;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.Predictions;
import io.akkord.learn.model.Predictor;
import io.akkord.learn.onnx.internal.format.OnnxFile;
import java.util.Arrays;
import java.util.Optional;

/** A model in ONNX Runtime. It is given few rows at a time: that bounds its memory, and the wait for an interrupt. */
public final class OnnxPredictor implements Predictor {
    private static final int NUMBERS_A_CALL = 1 << 16;

    /** A text counts as so many numbers, because the graph may turn it into a dense row of its whole vocabulary. */
    private static final int NUMBERS_A_TEXT = 1 << 8;

    private final Model model;
    private final boolean softmax;
    private final OnnxSession session;
    private final ModelInputs inputs;
    private final MissingValues missing;
    private final TextFilter texts;
    private final Optional<LabelOutput> label;
    private final Optional<ScoreOutput> scores;

    public OnnxPredictor(Model model, OnnxFile file, boolean softmax, Optional<ImagePreprocessing> images) {
        this.model = model;
        this.softmax = softmax;
        session = new OnnxSession(file);
        try {
            OnnxSignature signature = new OnnxSignature(file, session, images);
            inputs = signature.inputs();
            inputs.requireFit(model.layout());
            label = signature.labelFor(model.target());
            scores = signature.scoresFor(model.target(), softmax);
            missing = new MissingValues(file, inputs);
            texts = new TextFilter(file, inputs);
        } catch (RuntimeException refused) {
            session.close();
            throw refused;
        }
    }

    @Override
    public Predictions predict(Rows rows) {
        missing.requireNeeded(rows, model.layout());
        int width = rows.width() + rows.texts().size() * NUMBERS_A_TEXT;
        int atOnce = inputs.fixedRows() > 0 ? inputs.fixedRows() : Math.max(1, NUMBERS_A_CALL / width);
        return Predictions.joined(rows.slices(atOnce)
                .map(slice -> texts.apply(slice, model.layout()))
                .map(slice -> session.run(inputs, slice, model.layout(), result -> read(result, slice.count())))
                .toList());
    }

    private Predictions read(OrtSession.Result result, int rows) throws OrtException {
        Target target = model.target();
        int width = Math.max(1, target.classes().size());
        double[] numbers = scores.isPresent() ? counted(scores.get().read(result), rows, width) : new double[0];
        if (!target.hasClasses()) {
            return Predictions.of(target, numbers);
        }
        for (int at = 0; at < numbers.length; at += width) {
            double[] row = Arrays.copyOfRange(numbers, at, at + width);
            if (softmax) {
                Logits.softmax(row);
            } else {
                normalise(row, scores.orElseThrow().rounding());
            }
            System.arraycopy(row, 0, numbers, at, width);
        }
        return label.isPresent()
                ? new Predictions(target, counted(label.get().read(result), rows, 1), numbers)
                : Predictions.mostProbable(target, numbers);
    }

    private double[] counted(double[] given, int rows, int width) {
        if (given.length != (long) inputs.batchFor(rows) * width) {
            throw new LearnException("the ONNX model gives " + given.length + " numbers for " + inputs.batchFor(rows)
                    + " rows; export it so that it gives " + width + " for each");
        }
        return Arrays.copyOf(given, rows * width);
    }

    private static void normalise(double[] row, double rounding) {
        double sum = 0;
        double least = row[0];
        for (double value : row) {
            sum += value;
            least = Math.min(least, value);
        }
        if (least < -rounding || Math.abs(sum - 1) > rounding) {
            throw new LearnException("the outputs of the ONNX model are not probabilities: their sum is " + (float) sum
                    + " and the least is " + (float) least
                    + "; if they are logits, call withSoftmax() or give --softmax");
        }
        for (int i = 0; i < row.length; i++) {
            row[i] /= sum;
        }
    }

    @Override
    public void close() {
        session.close();
    }
}
