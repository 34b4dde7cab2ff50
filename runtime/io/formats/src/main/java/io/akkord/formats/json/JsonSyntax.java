package io.akkord.formats.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import java.util.regex.Pattern;

/** The dialect of JSON that all collections accept: the standard, plus {@code NaN}, {@code Infinity} and trailing commas. */
public final class JsonSyntax {

    /** Jackson's remarks about its own settings, which a user of Akkord cannot change. */
    private static final Pattern REMARKS = Pattern.compile(String.join(
            "|",
            ", from `[^`]*`",
            " \\((?:start marker|for \\w+ starting|not recognized).*",
            " \\((?:but (?:could|might) if|set `?Deser|index \\d|although at least)[^)]*\\)",
            "Source: REDACTED[^;]*; ",
            ": (?:enable|disable|expected a valid value) .*"));

    private JsonSyntax() {}

    public static JsonFactory newFactory(int maxDepth, int maxStringLength) {
        return JsonFactory.builder()
                .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS, JsonReadFeature.ALLOW_TRAILING_COMMA)
                .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                .streamReadConstraints(StreamReadConstraints.builder()
                        .maxNestingDepth(maxDepth)
                        .maxStringLength(maxStringLength)
                        .build())
                .build();
    }

    /** Says in one line what is wrong, without saying where. */
    public static String describe(JsonProcessingException fault) {
        return REMARKS.matcher(fault.getOriginalMessage().replaceAll("\\p{Cc}", "?"))
                .replaceAll("");
    }
}
