package io.akkord.learn.prepare;

import io.akkord.image.feature.Feature;
import java.util.List;
import java.util.Optional;

/**
 * The usual preparations.
 *
 * <pre>{@code
 * Learner learner = Prepare.steps(Prepare.impute(), Prepare.scale(), Prepare.oneHot("city")).then(Svm.rbf());
 * }</pre>
 */
public final class Prepare {

    private Prepare() {}

    /** Gives each number the mean 0 and the deviation 1. What is missing stays so. */
    public static Scale scale() {
        return new Scale();
    }

    /** Scales only these numbers. */
    public static Scale scale(String... columns) {
        return new Scale(Optional.of(List.of(columns)));
    }

    /** Puts the mean of its feature in place of each number that is missing. */
    public static Impute impute() {
        return new Impute();
    }

    /** Imputes only these numbers. */
    public static Impute impute(String... columns) {
        return new Impute(Optional.of(List.of(columns)));
    }

    /** Replaces each of these texts or numbers by a feature for each of its values. */
    public static OneHot oneHot(String... columns) {
        return new OneHot(List.of(columns), 1000);
    }

    /** Replaces a text by how often it has each of the 1,000 most frequent words. */
    public static Words words(String column) {
        return new Words(column, 1000);
    }

    /** Replaces a text by the TF-IDF weights of the 100,000 most frequent words, in which a word counts less the more texts have it. */
    public static TfIdf tfIdf(String column) {
        return new TfIdf(column, 100_000);
    }

    /** Replaces the pixels of an image by numbers that describe it, such as histograms of its colours and gradients. */
    public static ImageFeatures imageFeatures(Feature... features) {
        return new ImageFeatures(List.of(features));
    }

    /** Replaces the numbers by so many principal components. Scale them first, unless they have one unit. */
    public static Pca pca(int components) {
        return new Pca(components);
    }

    /** One after the other: each is fitted to what those before it give. */
    public static Steps steps(Preparation... steps) {
        return new Steps(List.of(steps));
    }

    /** Replaces each of these dates, timestamps or times by calendar features, such as its month and its day of the week. */
    public static Dates dates(String... columns) {
        return new Dates(List.of(columns), "UTC");
    }
}
