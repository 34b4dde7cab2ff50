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
     *
     * <p>The step corresponds to {@code StandardScaler} in scikit-learn and respects sample weights. A constant feature
     * is only shifted to 0. In sparse data, a feature whose mean is within one standard deviation of 0 is not centered.
     *
     * @see #scale(String...)
     */
    public static Scale scale() {
        return new Scale();
    }

    /**
     * Returns a step that standardizes only the given numeric features.
     *
     * @param columns the names of numeric features, which are checked when the step is fitted
     */
    public static Scale scale(String... columns) {
        return new Scale(Optional.of(List.of(columns)));
    }

    /**
     * Returns a step that replaces every missing number with the mean of its feature.
     *
     * <p>The step corresponds to {@code SimpleImputer} in scikit-learn and respects sample weights. A feature without
     * any training values is filled with 0. Forests and boosting accept missing values and do not need imputation.
     *
     * @see #impute(String...)
     */
    public static Impute impute() {
        return new Impute();
    }

    /**
     * Returns a step that replaces missing numbers with the mean in only the given features.
     *
     * @param columns the names of numeric features, which are checked when the step is fitted
     */
    public static Impute impute(String... columns) {
        return new Impute(Optional.of(List.of(columns)));
    }

    /**
     * Returns a step that replaces each given string or numeric column with one indicator feature per distinct value.
     *
     * <p>The step corresponds to {@code OneHotEncoder} in scikit-learn and produces features such as {@code city=Bonn}.
     * A missing value is a category of its own. A category that did not occur during training is encoded as all zeros.
     *
     * @param columns the columns to encode; by default, fitting fails if a column has more than 1,000 categories
     * @throws io.akkord.learn.data.LearnException if no column is given or a column is listed twice
     * @see OneHot#withMostCategories
     */
    public static OneHot oneHot(String... columns) {
        return new OneHot(List.of(columns), 1000);
    }

    /**
     * Returns a step that replaces a string column with counts of the 1,000 most frequent words.
     *
     * <p>The step corresponds to {@code CountVectorizer} in scikit-learn. Ties in word frequency are broken
     * alphabetically.
     *
     * <p>A word consists of two or more letters, digits or underscores, converted to lowercase. During fitting, one
     * task holds every distinct word in memory.
     *
     * @param column the string column, whose name becomes the prefix of features such as {@code review:good}
     * @see Words#withVocabulary
     */
    public static Words words(String column) {
        return new Words(column, 1000);
    }

    /**
     * Returns a step that replaces a string column with TF-IDF weights of the 100,000 most frequent words. Words that
     * occur in many rows receive lower weights.
     *
     * <p>The weights match the defaults of {@code TfidfVectorizer} in scikit-learn.
     *
     * <p>A word consists of two or more letters, digits or underscores, converted to lowercase. During fitting, one
     * task holds every distinct word in memory.
     *
     * @param column the string column, whose name becomes the prefix of features such as {@code review:good}
     * @see TfIdf#withVocabulary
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

    /**
     * Returns a pipeline in which each step is fitted to the output of the preceding steps.
     *
     * <pre>{@code
     * Learner learner = Prepare.steps(Prepare.tfIdf("review")).then(LogisticRegression.ofCost(1));
     * }</pre>
     *
     * @param steps the steps in the order in which they are applied
     * @return a pipeline to combine with a learner through {@link Steps#then}
     */
    public static Steps steps(Preparation... steps) {
        return new Steps(List.of(steps));
    }

    /**
     * Returns a step that replaces date, timestamp and time columns with calendar features, such as the month and
     * weekday. Place this step before scaling or PCA.
     *
     * <p>A timestamp produces the year, month, day, weekday, day of the year and hour, plus the original value in
     * seconds. The default time zone is UTC.
     *
     * @param columns the columns to expand, whose names become the prefixes of features such as {@code ordered_month}
     * @see Dates#withZone
     */
    public static Dates dates(String... columns) {
        return new Dates(List.of(columns), "UTC");
    }
}
