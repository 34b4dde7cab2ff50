package io.akkord.trial;

import io.akkord.api.Operation1;
import java.util.Arrays;

/** A class of a library, which has moved. */
public final class Sums {

    private Sums() {}

    /** Several of them are one argument. */
    public record Term(int value) {}

    /** An operation by its value. */
    public record More(Term by) implements Operation1<Integer, Integer> {
        @Override
        public Integer apply(Integer value) {
            return value + by.value();
        }
    }

    public static Term sum(Term[] terms, Term last) {
        return new Term(Arrays.stream(terms).mapToInt(Term::value).sum() + last.value());
    }

    /** It was a static method of another class. */
    public static int square(int value) {
        return value * value;
    }

    /** It was a method of {@link Term}. */
    public static int negate(Term term) {
        return -term.value();
    }
}
