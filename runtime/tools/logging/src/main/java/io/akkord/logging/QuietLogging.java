package io.akkord.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.DefaultJoranConfigurator;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.AppenderBase;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.akkord.api.internal.Redaction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Logging of the launcher and its nodes: warnings and errors, on standard error, unless there is a {@code logback.xml}. The
 * environment variable {@code AKKORD_LOG} sets another level. Logback finds it as a service that only the launcher's jar names:
 * a program that has Akkord as a library logs as it likes.
 */
public final class QuietLogging extends ContextAwareBase implements Configurator {

    /** A system property; it is read with the first message, so that the command line can still set it. */
    private static final String FORMAT = "akkord.log.format";

    private static final String PATTERN = "%d{HH:mm:ss.SSS} %-5level %logger{1}: %msg%n%ex{short}";
    private static final String FULL_PATTERN = "%d{HH:mm:ss.SSS} %-5level [%thread] %logger: %msg%n%ex";

    private static final List<String> CONNECTIONS = List.of(
            "akka.stream.Materializer",
            "akka.stream.impl.io.TLSActor",
            "akka.remote.artery.Association",
            "org.apache.kafka.clients.NetworkClient",
            "org.apache.kafka.clients.producer.internals.Sender");

    /** Most programs end without a word, and making the pattern takes longer than all the rest of logging. */
    private static final class FirstMessage extends AppenderBase<ILoggingEvent> {

        private final Supplier<Appender<ILoggingEvent>> console;
        private @Nullable Appender<ILoggingEvent> made;

        FirstMessage(Supplier<Appender<ILoggingEvent>> console) {
            this.console = console;
        }

        /** Called by one thread at a time. */
        @Override
        protected void append(ILoggingEvent event) {
            if (made == null) {
                made = console.get();
            }
            made.doAppend(event);
        }
    }

    @Override
    public ExecutionStatus configure(LoggerContext context) {
        return hasFile(context) ? ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY : configureQuietly(context);
    }

    /** Logback asks for a file after all services only. */
    private static boolean hasFile(LoggerContext context) {
        DefaultJoranConfigurator files = new DefaultJoranConfigurator();
        files.setContext(context);
        return files.configure(context) == ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static ExecutionStatus configureQuietly(LoggerContext context) {
        Level level = Level.toLevel(System.getenv("AKKORD_LOG"), Level.WARN);
        Appender<ILoggingEvent> appender = new FirstMessage(() -> console(context, level));
        appender.setContext(context);
        appender.start();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        root.setLevel(level);
        root.addAppender(appender);
        // A connection whose other end is gone is no news here: membership, or the task that waits for it, says what it
        // means.
        if (level.isGreaterOrEqual(Level.WARN)) {
            CONNECTIONS.forEach(name -> context.getLogger(name).setLevel(Level.ERROR));
            // It warns of every Delta table that has no checkpoint yet.
            context.getLogger("io.delta.kernel.internal.snapshot").setLevel(Level.ERROR);
        }
        // At the level DEBUG the connection pool prints the database's URL, and masks only some of the passwords in it.
        if (!level.isGreaterOrEqual(Level.INFO)) {
            context.getLogger("com.zaxxer.hikari.HikariConfig").setLevel(Level.INFO);
        }
        return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
    }

    private static Appender<ILoggingEvent> console(LoggerContext context, Level level) {
        Encoder<ILoggingEvent> encoder = "json".equals(System.getProperty(FORMAT)) ? json() : text(context, level);
        encoder.setContext(context);
        encoder.start();
        ConsoleAppender<ILoggingEvent> appender = new ConsoleAppender<>();
        appender.setContext(context);
        appender.setTarget("System.err");
        appender.setEncoder(encoder);
        appender.start();
        return appender;
    }

    private static Encoder<ILoggingEvent> text(LoggerContext context, Level level) {
        PatternLayout layout = new PatternLayout() {
            @Override
            public String doLayout(ILoggingEvent event) {
                return Redaction.credentials(super.doLayout(event));
            }
        };
        layout.setContext(context);
        layout.setPattern(level.isGreaterOrEqual(Level.WARN) ? PATTERN : FULL_PATTERN);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(layout);
        return encoder;
    }

    private static Encoder<ILoggingEvent> json() {
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setLayout(new JsonLayout());
        encoder.setCharset(StandardCharsets.UTF_8);
        return encoder;
    }
}
