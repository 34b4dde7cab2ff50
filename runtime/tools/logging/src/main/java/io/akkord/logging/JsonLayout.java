package io.akkord.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.LayoutBase;
import ch.qos.logback.core.encoder.JsonEscapeUtil;
import io.akkord.api.internal.Redaction;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An event as one line of JSON. It is flat, so that collectors of logs index graph, task, attempt and node without being set up
 * for it; Logback's own encoder nests them, and has the time as a number. For a {@code logback.xml} too.
 */
public final class JsonLayout extends LayoutBase<ILoggingEvent> {
    /** Set by the node of this process. */
    private static final String NODE = "io.akkord.log.node";

    private static final Set<String> OWN = Set.of("time", "level", "logger", "thread", "message", "node", "error");
    private static final Set<String> NUMBERS = Set.of("task", "attempt");
    private static final Set<String> OF_AKKA =
            Set.of("akkaAddress", "akkaSource", "akkaTimestamp", "akkaUid", "sourceActorSystem", "sourceThread");

    @Override
    public String doLayout(ILoggingEvent event) {
        StringBuilder line =
                new StringBuilder("{\"time\":\"").append(event.getInstant()).append('"');
        text(line, "level", event.getLevel().toString());
        text(line, "logger", event.getLoggerName());
        text(line, "thread", event.getThreadName());
        text(line, "message", event.getFormattedMessage());
        text(line, "node", System.getProperty(NODE));
        new TreeMap<>(event.getMDCPropertyMap()).forEach((name, value) -> field(line, name, value));
        if (event.getThrowableProxy() != null) {
            text(
                    line,
                    "error",
                    ThrowableProxyUtil.asString(event.getThrowableProxy()).stripTrailing());
        }
        return line.append("}\n").toString();
    }

    private static void field(StringBuilder line, String name, @Nullable String value) {
        if (value != null && NUMBERS.contains(name) && value.matches("0|[1-9][0-9]{0,9}")) {
            line.append(",\"").append(name).append("\":").append(value);
        } else if (!OF_AKKA.contains(name)) {
            text(line, OWN.contains(name) ? "mdc." + name : name, value);
        }
    }

    private static void text(StringBuilder line, String name, @Nullable String value) {
        if (value != null) {
            line.append(",\"").append(JsonEscapeUtil.jsonEscapeString(name));
            line.append("\":\"")
                    .append(JsonEscapeUtil.jsonEscapeString(Redaction.credentials(value)))
                    .append('"');
        }
    }
}
