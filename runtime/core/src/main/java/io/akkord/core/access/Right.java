package io.akkord.core.access;

import java.util.Locale;

/** What somebody is to a cluster. Each includes those before it. */
public enum Right {
    NONE,
    VIEWER,
    SUBMITTER,
    OPERATOR;

    public boolean includes(Right other) {
        return compareTo(other) >= 0;
    }

    /** As settings and messages write it. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
