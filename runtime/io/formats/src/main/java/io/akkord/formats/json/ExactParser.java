package io.akkord.formats.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.function.Function;

/**
 * Refuses what Jackson lets pass: 200 as a byte, 1.5 as a long, a whole number that a double would round, and one that would become infinite.
 * Where no type is declared, as in a map, a fraction is a {@code Double} only if that has the same digits, and else a {@code BigDecimal}.
 */
final class ExactParser extends JsonParserDelegate {
    private static final int DIGITS_OF_ANY_DOUBLE = 15;

    ExactParser(JsonParser parser) {
        super(parser);
    }

    @Override
    public NumberType getNumberType() throws IOException {
        return needsDecimal() ? NumberType.BIG_DECIMAL : super.getNumberType();
    }

    /** Jackson 2.16 has no such method, and asks for the type and the value instead. */
    @Override
    public NumberTypeFP getNumberTypeFP() throws IOException {
        return needsDecimal() ? NumberTypeFP.BIG_DECIMAL : super.getNumberTypeFP();
    }

    @Override
    public Number getNumberValue() throws IOException {
        return needsDecimal() ? getDecimalValue() : super.getNumberValue();
    }

    private boolean needsDecimal() throws IOException {
        if (!hasToken(JsonToken.VALUE_NUMBER_FLOAT)) {
            return false;
        }
        String text = getText();
        if (text.length() <= DIGITS_OF_ANY_DOUBLE && text.indexOf('e') < 0 && text.indexOf('E') < 0) {
            return false;
        }
        double nearest = Double.parseDouble(text);
        return Double.isInfinite(nearest) || new BigDecimal(text).compareTo(BigDecimal.valueOf(nearest)) != 0;
    }

    @Override
    public byte getByteValue() throws IOException {
        return (byte) exact(super.getByteValue(), "byte");
    }

    @Override
    public int getValueAsInt() throws IOException {
        return hasToken(JsonToken.VALUE_NUMBER_FLOAT) ? whole(BigDecimal::intValueExact, "int") : super.getValueAsInt();
    }

    @Override
    public long getValueAsLong() throws IOException {
        return hasToken(JsonToken.VALUE_NUMBER_FLOAT)
                ? whole(BigDecimal::longValueExact, "long")
                : super.getValueAsLong();
    }

    private <N> N whole(Function<BigDecimal, N> exactly, String type) throws IOException {
        try {
            return exactly.apply(new BigDecimal(getText()));
        } catch (ArithmeticException | NumberFormatException e) {
            throw JsonMappingException.from(
                    this, getText() + " is not a valid " + type + "; declare a double or a BigDecimal", e);
        }
    }

    @Override
    public float getFloatValue() throws IOException {
        return (float) exact(super.getFloatValue(), "float");
    }

    @Override
    public double getDoubleValue() throws IOException {
        return exact(super.getDoubleValue(), "double");
    }

    private double exact(double value, String type) throws IOException {
        boolean fits = Double.isInfinite(value)
                ? getText().endsWith("Infinity")
                : !hasToken(JsonToken.VALUE_NUMBER_INT)
                        || new BigDecimal(value).compareTo(new BigDecimal(getText())) == 0;
        if (!fits) {
            throw JsonMappingException.from(
                    this, getText() + " does not fit a " + type + "; declare a long or a BigDecimal");
        }
        return value;
    }
}
