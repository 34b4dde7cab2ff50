package io.akkord.cluster.scaling;

import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.settings.Units;
import io.akkord.core.scaling.PoolWorker;
import io.akkord.core.scaling.PoolWorker.State;
import io.akkord.core.scaling.ScalingDecision;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** What a scaler says: a line of data when the pool or the work has changed, and messages, none twice in a row. */
final class ScalingLog {
    private final Terminal terminal;
    private final boolean json;
    private Map<String, Long> lastCounts = Map.of();
    private String lastNote = "";
    private volatile boolean isEnding;

    ScalingLog(Terminal terminal, boolean json) {
        this.terminal = terminal;
        this.json = json;
    }

    /** The JDK's exceptions about files have only the file as their message. */
    static String reason(Exception e) {
        return e instanceof IOException && e.getClass() != IOException.class
                ? e.toString()
                : String.valueOf(e.getMessage());
    }

    void trouble(Exception e) {
        if (!isEnding) {
            note("the scaler will try again: " + reason(e));
        }
    }

    /** The process ends, which breaks off what was being asked. For any thread. */
    void announceEnd() {
        isEnding = true;
    }

    void note(String text) {
        if (!text.equals(lastNote)) {
            terminal.say(now() + "  " + text);
        }
        lastNote = text;
    }

    void tell(int desired, ScalingDecision decision, String logs) {
        lastNote = "";
        decision.backOff()
                .ifPresent(pause -> note("a worker has not joined, so the next start is delayed by " + Units.show(pause)
                        + "; check " + logs));
        Map<String, Long> counts = counts(desired, decision.pool());
        if (!counts.equals(lastCounts) || !decision.changesNothing()) {
            terminal.data(json ? json(counts, decision) : text(counts, decision));
        }
        lastCounts = counts;
    }

    private static Map<String, Long> counts(int desired, List<PoolWorker> pool) {
        Map<String, Long> counts = new LinkedHashMap<>();
        counts.put("desired", (long) desired);
        for (State state : State.values()) {
            counts.put(
                    state.name().toLowerCase(Locale.ROOT),
                    pool.stream().filter(each -> each.state() == state).count());
        }
        return counts;
    }

    private static Json json(Map<String, Long> counts, ScalingDecision decision) {
        Json json = Json.object().put("time", now());
        counts.forEach((word, count) -> json.put(word, count.longValue()));
        return json.put("start", decision.start())
                .put("drain", decision.drain())
                .put("stop", decision.stop());
    }

    private static String text(Map<String, Long> counts, ScalingDecision decision) {
        StringJoiner line = new StringJoiner("  ").add(now());
        counts.forEach((word, count) -> line.add(word + " " + count));
        if (decision.start() > 0) {
            line.add("-> start " + decision.start());
        }
        if (!decision.drain().isEmpty()) {
            line.add("-> drain " + String.join(", ", decision.drain()));
        }
        if (!decision.stop().isEmpty()) {
            line.add("-> stop " + String.join(", ", decision.stop()));
        }
        return line.toString();
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
