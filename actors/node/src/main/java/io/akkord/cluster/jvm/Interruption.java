package io.akkord.cluster.jvm;

import io.akkord.api.AkkordException;
import io.akkord.execution.log.Notice;
import java.util.function.Consumer;

/** Reports Ctrl-C in one line, in place of the stack traces of the calls that it ends. */
public final class Interruption {

    private static final int DEEPEST_CAUSE = 20;

    private static Consumer<String> teller = Notice::give;
    private static boolean isAnnounced;

    private Interruption() {}

    /** For a process that is Akkord's own: it reports Ctrl-C to this consumer, whether or not it runs a node. */
    public static synchronized void watch(Consumer<String> consumer) {
        teller = consumer;
        Runtime.getRuntime().addShutdownHook(new Thread(Interruption::announce, "akkord-interruption"));
    }

    /**
     * Whether the JVM is ending because of Ctrl-C. It runs its shutdown hooks from a thread that is named after the signal. A
     * handler of our own would replace the program's.
     */
    public static boolean hasHappened() {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("SIGINT handler"));
    }

    /** A shutdown hook calls this before it closes anything. It has an effect only once, and only after Ctrl-C. */
    public static synchronized void announce() {
        if (isAnnounced || !hasHappened()) {
            return;
        }
        isAnnounced = true;
        if (Thread.getDefaultUncaughtExceptionHandler() == null) {
            Thread.setDefaultUncaughtExceptionHandler(Interruption::reportUnlessOurs);
        }
        teller.accept("stopping after Ctrl-C");
    }

    @SuppressWarnings("SystemOut") // The JVM would print the same.
    private static void reportUnlessOurs(Thread thread, Throwable thrown) {
        Throwable cause = thrown;
        for (int depth = 0; cause != null && depth < DEEPEST_CAUSE; depth++, cause = cause.getCause()) {
            if (cause instanceof AkkordException) {
                return;
            }
        }
        System.err.print("Exception in thread \"" + thread.getName() + "\" ");
        thrown.printStackTrace(System.err);
    }
}
