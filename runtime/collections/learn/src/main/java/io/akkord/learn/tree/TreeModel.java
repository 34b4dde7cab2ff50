package io.akkord.learn.tree;

import io.akkord.learn.data.Dataset;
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
import io.akkord.learn.tree.internal.lightgbm.TreeDetails;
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
 * @param details the objective, shard count and learning curve, or empty for the defaults
 */
public record TreeModel(Layout layout, Target target, boolean isForest, List<Tree> trees, Optional<TreeDetails> details)
        implements Model, Exportable {

    private static final String FILE = "lightgbm.txt";

    /** Creates a model, copying the list of trees and dropping details that equal the defaults. */
    public TreeModel {
        trees = List.copyOf(trees);
        details = details.filter(given -> !given.equals(TreeDetails.usualFor(target, isForest)));
    }

    /** Creates a model with the default objective and no learning curve. */
    public TreeModel(Layout layout, Target target, boolean isForest, List<Tree> trees) {
        this(layout, target, isForest, trees, Optional.empty());
    }

    /** Builds a model from groups of trees. This method is public only so that workers can call it. */
    public static Model joined(Dataset data, boolean isForest, List<List<Tree>> grown) {
        return new TreeModel(
                data.layout(),
                data.target(),
                isForest,
                grown.stream().flatMap(List::stream).toList());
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
        return new ModelText(layout, target, isForest, detailsOrUsual().objective()).write(trees, lacking);
    }

    private TreeDetails detailsOrUsual() {
        return details.orElseGet(() -> TreeDetails.usualFor(target, isForest));
    }

    /**
     * Returns the number of shards into which the training rows were divided. The result is 1 if every tree had access
     * to all rows, and for imported or older models that do not record a shard count.
     */
    public int shards() {
        return detailsOrUsual().shards();
    }

    @Override
    public Optional<LearningCurve> learningCurve() {
        return details.flatMap(TreeDetails::curve);
    }

    @Override
    public void write(ModelWriter out) throws IOException {
        writeLacking(List.of(), out);
    }

    @Override
    public void writeLacking(List<String> steps, ModelWriter out) throws IOException {
        out.setting("forest", isForest);
        details.ifPresent(given -> given.write(out));
        out.file(FILE, text(steps).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public Optional<Model> including(Layout raw, List<Transform> steps) {
        return StepFolding.fold(steps, trees).map(folded -> new TreeModel(raw, target, isForest, folded, details));
    }

    /** Reads the saved form of a tree model. Applications call {@code Models.load} instead. */
    public static TreeModel read(ModelReader in) throws IOException {
        boolean isForest = in.setting("forest", Boolean.class);
        TreeDetails details = TreeDetails.read(in, isForest);
        String text = new String(in.file(FILE), StandardCharsets.UTF_8);
        List<Tree> trees = new ModelText(in.layout(), in.target(), isForest, details.objective()).read(text);
        return new TreeModel(in.layout(), in.target(), isForest, trees, Optional.of(details));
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
        Objective objective = detailsOrUsual().objective();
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
