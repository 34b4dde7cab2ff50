package io.akkord.execution.log;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOPLoggerFactory;

/** Says what the user of a program has to know: as a warning in its log or, where it has none, on standard error. */
public final class Notice {

    private static final Logger LOG = LoggerFactory.getLogger("akkord");

    private Notice() {}

    @SuppressWarnings("SystemOut") // Nobody else would say it.
    public static void give(String text) {
        if (LoggerFactory.getILoggerFactory() instanceof NOPLoggerFactory) {
            System.err.println("akkord: " + text);
        } else {
            LOG.warn("{}", text);
        }
    }
}
