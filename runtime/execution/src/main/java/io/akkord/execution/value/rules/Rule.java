package io.akkord.execution.value.rules;

/**
 * What a collection does that a standard list, set or map with the same elements would not do. To reject a change, as an
 * unmodifiable collection does, is no such rule.
 *
 * @param text describes the rule, as in "it ignores the case of its keys"
 */
public record Rule(Kind kind, String text) {

    public enum Kind {
        NONE,
        IGNORES_CASE,
        LOWERS_CASE,
        ACCESS_ORDER,
        PROPERTIES,
        DEFAULTS,

        /** The class has code for adding elements, which may be a rule or may only check or count them. */
        DOUBTFUL,

        /** No encoding keeps the rule. */
        UNSUPPORTED
    }

    static final Rule NONE = new Rule(Kind.NONE, "");
    static final Rule IGNORES_CASE = new Rule(Kind.IGNORES_CASE, "it ignores the case of its keys");
    static final Rule LOWERS_CASE = new Rule(Kind.LOWERS_CASE, "it converts its keys to lower case");
    static final Rule ACCESS_ORDER = new Rule(Kind.ACCESS_ORDER, "it orders its entries by their last access");
    static final Rule PROPERTIES = new Rule(Kind.PROPERTIES, "");
    static final Rule DEFAULTS = new Rule(Kind.DEFAULTS, "it has default properties");
    static final Rule IDENTITY = unsupported("it compares by identity");
    static final Rule EVICTS = unsupported("it removes old entries by itself");

    static final Rule MULTIMAP = unsupported("it collects several values under one key");

    static Rule unsupported(String text) {
        return new Rule(Kind.UNSUPPORTED, text);
    }
}
