package io.akkord.execution.log;

import org.slf4j.Logger;

/** Writes the messages of the core, which knows no logging library. */
public final class CoreLog {
    private CoreLog() {}

    public static void write(Logger log, System.Logger.Level level, String message) {
        switch (level) {
            case ERROR -> log.error(message);
            case WARNING -> log.warn(message);
            case INFO -> log.info(message);
            default -> log.debug(message);
        }
    }
}
