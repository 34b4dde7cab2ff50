package io.akkord.cluster.jvm;

import org.slf4j.LoggerFactory;

/** Keeps SLF4J from warning a program that has chosen no logging at all. Akkord prints its notices to such a program itself. */
public final class AbsentLogging {

    private static final String VERBOSITY = "slf4j.internal.verbosity";

    private AbsentLogging() {}

    /** Has an effect only before the first use of SLF4J, which reads the property once. The property is removed again. */
    public static void accept() {
        if (System.getProperty(VERBOSITY) != null || System.getProperty("slf4j.provider") != null || hasBackend()) {
            return;
        }
        System.setProperty(VERBOSITY, "ERROR");
        try {
            LoggerFactory.getILoggerFactory();
        } finally {
            System.clearProperty(VERBOSITY);
        }
    }

    /** A backend for SLF4J 1 counts too, because its user must be told that it is ignored. */
    private static boolean hasBackend() {
        return LoggerFactory.class.getResource("/META-INF/services/org.slf4j.spi.SLF4JServiceProvider") != null
                || LoggerFactory.class.getResource("/org/slf4j/impl/StaticLoggerBinder.class") != null;
    }
}
