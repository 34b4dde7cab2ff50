package io.akkord.execution.log;

import static org.assertj.core.api.Assertions.assertThatCode;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.slf4j.LoggerFactory;

/** Collects the warnings of this module, which its tests otherwise turn off. */
public final class Logged {
    private Logged() {}

    public static List<String> during(ThrowingCallable work) {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        Logger module = (Logger) LoggerFactory.getLogger("io.akkord.execution");
        Level before = module.getLevel();
        ListAppender<ILoggingEvent> said = new ListAppender<>();
        said.start();
        root.addAppender(said);
        module.setLevel(Level.WARN);
        try {
            assertThatCode(work).doesNotThrowAnyException();
        } finally {
            module.setLevel(before);
            root.detachAppender(said);
        }
        return said.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
    }
}
