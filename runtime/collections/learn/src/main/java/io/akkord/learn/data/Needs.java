package io.akkord.learn.data;

import java.util.List;

/**
 * Checks that a dataset meets a learner's requirements. Each method returns this checker for chaining, or throws a
 * {@link LearnException} that suggests a remedy.
 */
public final class Needs {

    private final Dataset data;
    private final String learner;

    Needs(Dataset data, String learner) {
        this.data = data;
        this.learner = learner;
    }

    /** Requires at least one numeric feature and no string features. */
    public Needs numbers() {
        List<String> texts = data.layout().texts();
        if (!texts.isEmpty()) {
            throw refusal(
                    "numbers, but " + texts + " are strings; fit it after Prepare.oneHot(...) or Prepare.words(...),"
                            + " or leave them out with features(...)");
        }
        if (data.layout().width() == 0) {
            throw refusal("features, but the rows have none");
        }
        return this;
    }

    /** Requires that no numeric value is missing. */
    public Needs everyValue() {
        data.gap().ifPresent(gap -> {
            throw refusal("data without missing values, but " + gap + "; fit it after Prepare.impute()");
        });
        return this;
    }

    /** Requires class labels or numeric labels that are not all equal. */
    public Needs labels() {
        if (data.target().kind() == Target.Kind.NONE) {
            throw refusal("labels, but the data has none; create the dataset with classes(...) or number(...)");
        }
        data.unlearnable().ifPresent(reason -> {
            throw new LearnException(reason);
        });
        int only = data.counts().indexOf(data.count());
        if (data.target().hasClasses() && only >= 0) {
            throw new LearnException(
                    constant(data.target(), "\"" + data.target().classes().get(only) + "\""));
        }
        return this;
    }

    /** Requires labels of the given kind that are not all equal. */
    public Needs labels(Target.Kind kind) {
        labels();
        if (data.target().kind() != kind) {
            throw refusal(words(kind) + ", but \"" + data.target().name() + "\" was given as "
                    + words(data.target().kind()));
        }
        return this;
    }

    static String constant(Target target, String value) {
        return "the label \"" + target.name() + "\" is " + value
                + " in every row of the training, so there is nothing to learn; give rows with other labels too";
    }

    private static String words(Target.Kind kind) {
        return kind == Target.Kind.CLASSES ? "classes" : "a number";
    }

    private LearnException refusal(String what) {
        return new LearnException(learner + " needs " + what);
    }
}
