package io.akkord.learn.tree;

import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.internal.fitting.Exportable;
import io.akkord.learn.internal.fitting.SparsePredictor;
import io.akkord.learn.model.Importance;
import io.akkord.learn.model.LearningCurve;
import io.akkord.learn.model.Model;
import io.akkord.learn.model.ModelReader;
import io.akkord.learn.model.ModelWriter;
import io.akkord.learn.model.Predictor;
import io.akkord.learn.tree.internal.LightGbmFile;
import io.akkord.learn.tree.internal.lightgbm.ModelText;
import io.akkord.learn.tree.internal.lightgbm.Objective;
import io.akkord.learn.tree.internal.lightgbm.StepFolding;
import io.akkord.learn.tree.internal.lightgbm.Tree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Represents a fitted random forest or boosted ensemble, which is saved in LightGBM's text format. Loading and
 * prediction use only Java, so a model file is never passed to native code.
 *
 * @param layout the features that the model accepts
 * @param target the label that the model predicts
 * @param isForest true if tree outputs are averaged, or false if they are summed, which yields log-odds for
 *     classification
 * @param trees the trees in round order; a multiclass round has one tree per class, or one tree with all class
 *     proportions
 * @param objective turns the scores of the trees into predictions
 * @param shards into how many shards the training rows were divided
 * @param learningCurve the losses of each round, if the training had validation rows
 */
public record TreeModel(
        Layout layout,
        Target target,
        boolean isForest,
        List<Tree> trees,
        Objective objective,
        int shards,
        Optional<LearningCurve> learningCurve)
        implements Model, Exportable {

    private static final String FILE = "lightgbm.txt";

    /** Creates a model, copying the list of trees . */
    public TreeModel {
        trees = List.copyOf(trees);
    }

    /** Creates a model with the default objective and no learning curve. */
    public TreeModel(Layout layout, Target target, boolean isForest, List<Tree> trees) {
        this(layout, target, isForest, trees, Objective.usualFor(target, isForest), 1, Optional.empty());
    }

    /**
     * Parses a model in LightGBM's text format. The format has no class names, so the classes are named {@code 0},
     * {@code 1} and so on.
     *
     * @throws LearnException if the model uses pandas categories, which require {@code Models.load}
     */
    static TreeModel ofText(String text) {
        if (LightGbmFile.read(text) instanceof TreeModel model) {
            return model;
        }
        throw new LearnException("the LightGBM text was trained on categories of pandas; read it with Models.load");
    }

    /** Returns this model in LightGBM's text format. */
    public String text() {
        return text(List.of());
    }

    private String text(List<String> lacking) {
        return new ModelText(layout, target, isForest, objective).write(trees, lacking);
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        writeLacking(List.of(), out);
    }

    @Override
    public void writeLacking(List<String> steps, ModelWriter out) throws IOException {
        out.setting("forest", isForest);
        out.setting("objective", objective.text());
        out.setting("shards", shards);
        learningCurve.ifPresent(losses -> out.setting("learningCurve", losses));
        out.file(FILE, text(steps).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Model> including(Layout raw, List<Transform> steps) {
        return StepFolding.fold(steps, trees)
                .map(folded -> new TreeModel(raw, target, isForest, folded, objective, shards, learningCurve));
    }

    /** Reads the saved form of a tree model. Applications call {@code Models.load} instead. */
    public static TreeModel read(ModelReader in) throws IOException {
        boolean isForest = in.setting("forest", Boolean.class);
        Objective usual = Objective.usualFor(in.target(), isForest);
        Objective objective = in.has("objective") ? new Objective(in.setting("objective", String.class)) : usual;
        if (!objective.text().isEmpty()
                && !objective.equals(usual)
                && objective.classes() != in.target().classes().size()) {
            throw new LearnException("the objective does not fit the classes");
        }
        String text = new String(in.file(FILE), StandardCharsets.UTF_8);
        List<Tree> trees = new ModelText(in.layout(), in.target(), isForest, objective).read(text);
        return new TreeModel(
                in.layout(),
                in.target(),
                isForest,
                trees,
                objective,
                in.has("shards") ? in.setting("shards", Integer.class) : 1,
                in.has("learningCurve")
                        ? Optional.of(in.setting("learningCurve", LearningCurve.class))
                        : Optional.empty());
    }

    /** Returns each feature's fraction of the total split gain, in descending order. */
    @Override
    public Map<String, Double> importance() {
        double[] gains = new double[layout.width()];
        for (Tree tree : trees) {
            for (int split = 0; split < tree.splits(); split++) {
                gains[tree.features()[split]] += tree.gains()[split];
            }
        }
        return Importance.of(layout, gains);
    }

    @Override
    public Predictor predictor() {

        int outputs = objective.outputs(target);
        return new SparsePredictor(rows -> objective.predictions(target, scores(rows, outputs)));
    }

    private double[] scores(Rows rows, int outputs) {
        double[] scores = Rows.allocate(rows.count(), outputs);
        Tree.addUp(trees, rows, scores);
        if (isForest) {
            int rounds = trees.getFirst().shares().isPresent() ? trees.size() : trees.size() / outputs;
            Arrays.setAll(scores, i -> scores[i] / rounds);
        }
        return scores;
    }
}
