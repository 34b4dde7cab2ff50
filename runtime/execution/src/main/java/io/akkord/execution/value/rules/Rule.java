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

        /** The collection has code of its own, or may hide some, which may be a rule or may only store the elements. */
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
    static final Rule COMPUTES = unsupported("it has values for elements that it does not contain");
    static final Rule HIDDEN = new Rule(Kind.DOUBTFUL, "it may hide a rule such as eviction, a default or an order");

    static Rule unsupported(String text) {
        return new Rule(Kind.UNSUPPORTED, text);
    }
}
