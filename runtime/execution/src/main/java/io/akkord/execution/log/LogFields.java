package io.akkord.execution.log;

import org.slf4j.MDC;

/**
 * Graph, task and attempt in SLF4J's diagnostic context of this thread, until it is closed. They are set only in a process that
 * was started with {@code -Dakkord.log.format=json}: others pay nothing for them.
 */
public final class LogFields implements AutoCloseable {
    /** The system property; it is read once, before the first node starts. */
    public static final String FORMAT = "akkord.log.format";

    /** Whether the log is in JSON, and so has fields. */
    public static final boolean WANTED = "json".equals(System.getProperty(FORMAT));

    public static final String GRAPH = "graph";
    private static final String TASK = "task";
    private static final String ATTEMPT = "attempt";

    /** A system property, as it holds for all threads. Outside of {@code akkord}, where it would be a setting. */
    private static final String NODE = "io.akkord.log.node";

    private static final LogFields SET = new LogFields();

    private LogFields() {}

    /** The address that this process has from now on. */
    public static void node(String address) {
        if (WANTED) {
            System.setProperty(NODE, address);
        }
    }

    /** @param task its number in the graph */
    public static LogFields of(String graph, int task) {
        if (WANTED) {
            MDC.put(GRAPH, graph);
            MDC.put(TASK, Integer.toString(task));
        }
        return SET;
    }

    public static LogFields of(String graph, int task, int attempt) {
        if (WANTED) {
            MDC.put(ATTEMPT, Integer.toString(attempt));
        }
        return of(graph, task);
    }

    @Override
    public void close() {
        if (WANTED) {
            MDC.remove(GRAPH);
            MDC.remove(TASK);
            MDC.remove(ATTEMPT);
        }
    }
}
