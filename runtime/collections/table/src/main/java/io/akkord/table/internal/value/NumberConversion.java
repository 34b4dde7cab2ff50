package io.akkord.table.internal.value;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A number as another class, if it stays the same. A double is the same as the decimal that it is printed as. */
final class NumberConversion {
    private static final Map<Class<?>, Function<BigDecimal, Number>> NEAREST = Map.of(
            Byte.class,
            BigDecimal::byteValue,
            Short.class,
            BigDecimal::shortValue,
            Integer.class,
            BigDecimal::intValue,
            Long.class,
            BigDecimal::longValue,
            BigInteger.class,
            BigDecimal::toBigInteger,
            Float.class,
            BigDecimal::floatValue,
            Double.class,
            BigDecimal::doubleValue,
            BigDecimal.class,
            decimal -> decimal);

    private NumberConversion() {}

    /** Null if the class has no such number. */
    static @Nullable Number as(Number number, Class<?> type) {
        if (type == Double.class && (number instanceof Float || number instanceof Integer)) {
            return number.doubleValue();
        }
        if (!isFinite(number)) {
            return type == Float.class ? number.floatValue() : null;
        }
        Function<BigDecimal, Number> nearest = NEAREST.get(type);
        if (nearest == null) {
            return null;
        }
        Number made = nearest.apply(type == BigDecimal.class ? printed(number) : exact(number));
        if (!isFinite(made)) {
            return null;
        }
        boolean isSame =
                exact(made).compareTo(exact(number)) == 0 || printed(made).compareTo(printed(number)) == 0;
        return isSame ? made : null;
    }

    private static boolean isBinary(Number number) {
        return number instanceof Double || number instanceof Float;
    }

    private static boolean isFinite(Number number) {
        return !isBinary(number) || Double.isFinite(number.doubleValue());
    }

    private static BigDecimal printed(Number number) {
        return isBinary(number) ? new BigDecimal(number.toString()) : exact(number);
    }

    private static BigDecimal exact(Number number) {
        if (number instanceof BigDecimal decimal) {
            return decimal;
        } else if (number instanceof BigInteger whole) {
            return new BigDecimal(whole);
        }
        return isBinary(number) ? new BigDecimal(number.doubleValue()) : BigDecimal.valueOf(number.longValue());
    }
}
