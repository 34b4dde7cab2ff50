package io.akkord.learn.data;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What is to be predicted.
 *
 * @param classes their names, in the order of their indices; none unless the kind is {@link Kind#CLASSES}
 */
public record Target(Kind kind, String name, List<String> classes) {

    /** Nothing: the rows are to be clustered, or predicted. */
    public static final Target NONE = new Target(Kind.NONE, "", List.of());

    /** Which kind of label a row has. */
    public enum Kind {
        CLASSES,
        NUMBER,
        NONE
    }

    public Target {
        classes = List.copyOf(classes);
    }

    /** Classification, into the classes that the data has. */
    public static Target classes(String name) {
        return new Target(Kind.CLASSES, name, List.of());
    }

    /** Regression. */
    public static Target number(String name) {
        return new Target(Kind.NUMBER, name, List.of());
    }

    /** What a class or a category is called that is given as a finite number: {@code 3}, {@code 0.25}, alike on every JDK. */
    public static String nameOf(double number) {
        return number == (long) number
                ? Long.toString((long) number)
                : new BigDecimal(number, new MathContext(15))
                        .stripTrailingZeros()
                        .toPlainString();
    }

    public boolean hasClasses() {
        return kind == Kind.CLASSES;
    }

    /** Returns the same target with other names for its classes, in their order. */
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

    /** Returns the index of a class, and refuses a name that no class has. */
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
