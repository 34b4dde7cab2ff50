package io.akkord.bag.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.IOException;
import java.math.BigDecimal;

/** Refuses what Jackson lets pass: 200 as a byte, a whole number that a double would round, and one that would become infinite. */
final class ExactParser extends JsonParserDelegate {
    ExactParser(JsonParser parser) {
        super(parser);
    }

    @Override
    public byte getByteValue() throws IOException {
        return (byte) exact(super.getByteValue(), "byte");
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
