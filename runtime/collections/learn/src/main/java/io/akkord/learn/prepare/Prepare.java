package io.akkord.learn.prepare;

import io.akkord.image.feature.Feature;
import java.util.List;
import java.util.Optional;

/**
 * Creates preprocessing steps and combines them with a learner, like a scikit-learn pipeline.
 *
 * <p>Each step is fitted only to the training data, so no information leaks from the test set. The resulting model
 * accepts raw rows and is saved together with its fitted steps.
 *
 * <pre>{@code
 * Learner learner = Prepare.steps(Prepare.impute(), Prepare.scale(), Prepare.oneHot("city")).then(Svm.rbf());
 * }</pre>
 */
public final class Prepare {

    private Prepare() {}

    /**
     * Returns a step that standardizes every numeric feature to mean 0 and standard deviation 1. Missing values remain
     * missing.
     */
    public static Scale scale() {
        return new Scale();
    }

    /** Returns a step that standardizes only the given numeric features. */
    public static Scale scale(String... columns) {
        return new Scale(Optional.of(List.of(columns)));
    }

    /** Returns a step that replaces every missing number with the mean of its feature. */
    public static Impute impute() {
        return new Impute();
    }

    /** Returns a step that replaces missing numbers with the mean in only the given features. */
    public static Impute impute(String... columns) {
        return new Impute(Optional.of(List.of(columns)));
    }

    /**
     * Returns a step that replaces each given string or numeric column with one indicator feature per distinct value.
     */
    public static OneHot oneHot(String... columns) {
        return new OneHot(List.of(columns), 1000);
    }

    /** Returns a step that replaces a string column with counts of the 1,000 most frequent words. */
    public static Words words(String column) {
        return new Words(column, 1000);
    }

    /**
     * Returns a step that replaces a string column with TF-IDF weights of the 100,000 most frequent words. Words that
     * occur in many rows receive lower weights.
     */
    public static TfIdf tfIdf(String column) {
        return new TfIdf(column, 100_000);
    }

    /** Returns a step that replaces pixels with image descriptors, such as color and gradient histograms. */
    public static ImageFeatures imageFeatures(Feature... features) {
        return new ImageFeatures(List.of(features));
    }

    /**
     * Returns a step that replaces the numeric features with their leading principal components. Scale the features
     * first unless they share a unit.
     */
    public static Pca pca(int components) {
        return new Pca(components);
    }

    /** Returns a pipeline in which each step is fitted to the output of the preceding steps. */
    public static Steps steps(Preparation... steps) {
        return new Steps(List.of(steps));
    }

    /**
     * Returns a step that replaces date, timestamp and time columns with calendar features, such as the month and
     * weekday. Place this step before scaling or PCA.
     */
    public static Dates dates(String... columns) {
        return new Dates(List.of(columns), "UTC");
    }
}
