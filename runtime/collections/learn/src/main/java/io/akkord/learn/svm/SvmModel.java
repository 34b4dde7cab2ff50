package io.akkord.learn.svm;

import io.akkord.api.internal.WorkerCallable;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Target;
import io.akkord.learn.internal.fitting.SparsePredictor;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictor;
import io.akkord.learn.svm.internal.solve.LibsvmModel;
import io.akkord.learn.svm.internal.solve.MachineText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * Represents a fitted kernel support vector machine.
 *
 * @param layout the features that the model accepts
 * @param target the label that the model predicts
 * @param text the model in libsvm's text format, with class indices as labels and features numbered from 1
 */
public record SvmModel(Layout layout, Target target, String text) implements Model {

    private static final String FILE = "libsvm.txt";

    /** Builds a model from libsvm's text format. */
    @WorkerCallable
    static Model of(Dataset data, String text) {
        return new SvmModel(data.layout(), data.target(), text);
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        out.file(FILE, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads the saved form of a kernel SVM. Applications call {@code Models.load} instead. */
    public static SvmModel read(ModelReader in) throws IOException {
        String text = new String(in.file(FILE), StandardCharsets.UTF_8);
        MachineText.check(text, in.layout(), in.target());
        return new SvmModel(in.layout(), in.target(), text);
    }

    @Override
    public Predictor predictor() {
        LibsvmModel machine = new LibsvmModel(text, layout.width());
        return new SparsePredictor(rows -> {
            rows.requireComplete(layout);
            return machine.predict(rows, target);
        });
    }
}
