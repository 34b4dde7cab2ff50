package io.akkord.execution.value.convert;

import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Stores the objects of a class as other values.
 *
 * @param name finds the converter again, among those of its kind
 * @param store takes the object, and a function that gives a set or map an order that is the same in every process
 */
public record Converter(
        Kind kind,
        String name,
        BiFunction<Object, UnaryOperator<Object>, @Nullable Object> store,
        Function<@Nullable Object, Object> restore) {

    /** What {@link #store} returns for an object that is to be written as if it had no converter. */
    public static final Object DECLINED = new Object();

    /** The positions are part of the journal's format. */
    public enum Kind {
        CODEC("its TypeCodec"),
        LIBRARY("the format for its library"),
        SERIALIZER("its Akka serializer");

        private final String words;

        Kind(String words) {
            this.words = words;
        }

        /** Names the converter in a sentence about a value. */
        public String words() {
            return words;
        }
    }
}
