package io.akkord.cluster.cli;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/** Collects what Akkord and its libraries log from the level INFO on, with stack traces, until it is closed. */
final class Logged extends AppenderBase<ILoggingEvent> implements AutoCloseable {
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final Level before = root.getLevel();
    private final StringBuffer text = new StringBuffer();

    Logged() {
        start();
        root.addAppender(this);
        root.setLevel(Level.INFO);
    }

    @Override
    protected void append(ILoggingEvent event) {
        text.append(event + ThrowableProxyUtil.asString(event.getThrowableProxy()) + "\n");
    }

    String text() {
        return text.toString();
    }

    @Override
    public void close() {
        root.setLevel(before);
        root.detachAppender(this);
    }
}
