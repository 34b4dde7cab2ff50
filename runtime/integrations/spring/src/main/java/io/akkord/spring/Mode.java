package io.akkord.spring;

import java.util.Locale;

/** Where the graphs of an application run. */
enum Mode {
    INLINE,
    LOCAL,
    CLUSTER,

    /** In a cluster, of which the application is also a worker. */
    WORKER;

    static final String KEY = "akkord.mode";

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
