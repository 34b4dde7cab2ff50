package io.akkord.learn.data;

import java.util.List;

/** What a learner asks of its data. Each method refuses data that lacks it, and says what to do. */
public final class Needs {

    private final Dataset data;
    private final String learner;

    Needs(Dataset data, String learner) {
        this.data = data;
        this.learner = learner;
    }

    /** Features that are all numbers. */
    public Needs numbers() {
        List<String> texts = data.layout().texts();
        if (!texts.isEmpty()) {
            throw refusal(
                    "numbers, but " + texts + " are texts; fit it after Prepare.oneHot(...) or Prepare.words(...)");
        }
        if (data.layout().width() == 0) {
            throw refusal("features, but the rows have none");
        }
        return this;
    }

    /** No number that is missing. */
    public Needs everyValue() {
        data.gap().ifPresent(gap -> {
            throw refusal("every value, but " + gap + "; fit it after Prepare.impute()");
        });
        return this;
    }

    /** Classes or numbers to learn, which must not be the same in all rows. */
    public Needs labels() {
        if (data.target().kind() == Target.Kind.NONE) {
            throw refusal("labels, but the data has none; name its classes or its number");
        }
        data.traits().flatMap(DatasetTraits::unlearnable).ifPresent(reason -> {
            throw new LearnException(reason);
        });
        int only = data.counts().indexOf(data.count());
        if (data.target().hasClasses() && only >= 0) {
            throw new LearnException(
                    constant(data.target(), "\"" + data.target().classes().get(only) + "\""));
        }
        return this;
    }

    /** Labels of one kind. */
    public Needs labels(Target.Kind kind) {
        labels();
        if (data.target().kind() != kind) {
            throw refusal(words(kind) + ", but \"" + data.target().name() + "\" was given as "
                    + words(data.target().kind()));
        }
        return this;
    }

    /** Rows that all count alike. */
    public Needs noWeights() {
        if (data.isWeighted()) {
            throw refusal("rows that count alike, but these have weights; leave them out");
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
