package io.akkord.legacy.graph;

import io.akkord.api.Attributes;
import io.akkord.core.attribute.AttributeKeys;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The text that says why a program's code was not sent. In release 0.3, the label of a query precedes it, and the
 * trace context and the provenance follow it, each on a line of its own.
 */
record Hindrance(String whyNotSent, Attributes attributes) {
    private static final Pattern QUERY = Pattern.compile("Query (\\w++) (\\w++) ([A-Za-z0-9+/]*+={0,2})\n");
    private static final String TRACE = "\nTrace context: ";
    private static final String BY = "\nSubmitted by ";
    private static final String WITH = " with ";

    public static Hindrance parse(String text) {
        return new Hindrance(text, Attributes.NONE)
                .splitQuery()
                .splitProvenance()
                .splitTrace();
    }

    private Hindrance splitQuery() {
        Matcher line = QUERY.matcher(whyNotSent);
        if (!line.lookingAt() || line.group(3).length() % 4 != 0) {
            return this;
        }
        String sql = new String(Base64.getDecoder().decode(line.group(3)), StandardCharsets.UTF_8);
        return new Hindrance(
                whyNotSent.substring(line.end()),
                attributes
                        .with(AttributeKeys.QUERY_ID, line.group(1))
                        .with(AttributeKeys.QUERY_STEP, line.group(2))
                        .with(AttributeKeys.QUERY_TEXT, sql));
    }

    private Hindrance splitProvenance() {
        int by = whyNotSent.lastIndexOf(BY);
        int with = whyNotSent.lastIndexOf(WITH);
        if (by < 0 || with < by + BY.length()) {
            return this;
        }
        return new Hindrance(
                whyNotSent.substring(0, by),
                attributes
                        .with(AttributeKeys.OWNER, whyNotSent.substring(by + BY.length(), with))
                        .with(AttributeKeys.PROGRAM, whyNotSent.substring(with + WITH.length())));
    }

    private Hindrance splitTrace() {
        int at = whyNotSent.lastIndexOf(TRACE);
        return at < 0
                ? this
                : new Hindrance(
                        whyNotSent.substring(0, at),
                        attributes.with(AttributeKeys.TRACE_CONTEXT, whyNotSent.substring(at + TRACE.length())));
    }
}
