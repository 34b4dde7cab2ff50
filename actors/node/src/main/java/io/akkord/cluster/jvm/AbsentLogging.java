package io.akkord.cluster.jvm;

import org.slf4j.LoggerFactory;

/** Installs {@link FallbackLogging} in a program that has chosen no logging at all, because SLF4J would discard every warning. */
public final class AbsentLogging {

    private static final String VERBOSITY = "slf4j.internal.verbosity";
    private static final String PROVIDER = "slf4j.provider";

    private AbsentLogging() {}

    /** Has an effect only before the first use of SLF4J, which reads the properties once. They are removed again. */
    @SuppressWarnings("ReferenceEquality")
    public static void accept() {
        if (System.getProperty(VERBOSITY) != null
                || System.getProperty(PROVIDER) != null
                || hasBackend()
                || LoggerFactory.class.getClassLoader() != AbsentLogging.class.getClassLoader()) {
            return;
        }
        System.setProperty(VERBOSITY, "ERROR");
        System.setProperty(PROVIDER, "io.akkord.cluster.jvm.FallbackLogging");
        try {
            LoggerFactory.getILoggerFactory();
        } finally {
            System.clearProperty(VERBOSITY);
            System.clearProperty(PROVIDER);
        }
    }

    /** A backend for SLF4J 1 counts too, because its user must be told that it is ignored. */
    private static boolean hasBackend() {
        return LoggerFactory.class.getResource("/META-INF/services/org.slf4j.spi.SLF4JServiceProvider") != null
                || LoggerFactory.class.getResource("/org/slf4j/impl/StaticLoggerBinder.class") != null;
    }
}
