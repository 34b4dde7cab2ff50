package io.akkord.learn.data;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Describes the label that a model predicts.
 *
 * @param kind whether the label is a class, a number or absent
 * @param name the name of the label
 * @param classes the class names in index order, which are empty unless the kind is {@link Kind#CLASSES}
 */
public record Target(Kind kind, String name, List<String> classes) {

    /** Denotes the absence of a label, for rows that are only clustered or predicted. */
    public static final Target NONE = new Target(Kind.NONE, "", List.of());

    /** Distinguishes classification, regression and unlabeled data. */
    public enum Kind {
        /** Denotes classification, in which each label is a class. */
        CLASSES,
        /** Denotes regression, in which each label is a number. */
        NUMBER,
        /** Denotes unlabeled data. */
        NONE
    }

    /** Creates a target with an immutable copy of the class names. */
    public Target {
        classes = List.copyOf(classes);
    }

    /** Creates a classification target whose classes will be determined from the data. */
    public static Target classes(String name) {
        return new Target(Kind.CLASSES, name, List.of());
    }

    /** Creates a regression target with the given label name. */
    public static Target number(String name) {
        return new Target(Kind.NUMBER, name, List.of());
    }

    /**
     * Formats a finite number as a class or category name, such as {@code 3} or {@code 0.25}. The result is the same on
     * every JDK.
     */
    public static String nameOf(double number) {
        return number == (long) number
                ? Long.toString((long) number)
                : new BigDecimal(number, new MathContext(15))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    /** Returns whether this target is a classification target. */
    public boolean hasClasses() {
        return kind == Kind.CLASSES;
    }

    /**
     * Returns a copy with new class names in index order.
     *
     * @throws LearnException unless there is exactly one distinct name per class
     */
    public Target withClasses(List<String> names) {
        int count = classes.size();
        if (names.size() != count) {
            throw new LearnException(
                    "the model has " + count + " classes, and there are " + names.size() + " names; give one for each");
        }
        Set<String> seen = new HashSet<>();
        for (String label : names) {
            if (!seen.add(label)) {
                throw new LearnException("two classes are called \"" + label + "\"; rename one");
            }
        }
        return new Target(kind, name, names);
    }

    /**
     * Returns the index of the class with the given name.
     *
     * @throws LearnException if there is no such class
     */
    public int indexOf(String label) {
        int index = classes.indexOf(label);
        if (index < 0) {
            throw new LearnException("there is no class \"" + label + "\"; "
                    + (hasClasses() ? "there are " + classes : "\"" + name + "\" has no classes"));
        }
        return index;
    }

    /** The same with these classes, each once: by their values if all are whole numbers, else as strings are ordered. */
    Target among(Collection<String> names) {
        boolean numeric = names.stream().allMatch(each -> each.matches("-?\\d{1,18}"));
        Comparator<String> order = numeric
                ? Comparator.<String>comparingLong(Long::parseLong).thenComparing(Comparator.naturalOrder())
                : Comparator.naturalOrder();
        return new Target(kind, name, names.stream().distinct().sorted(order).toList());
    }

    /** Into how many groups rows fall that a split keeps in proportion. */
    int strata() {
        return Math.max(1, classes.size());
    }
}
