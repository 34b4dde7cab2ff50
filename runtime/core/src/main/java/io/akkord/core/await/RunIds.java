package io.akkord.core.await;

import io.akkord.api.GraphId;
import io.akkord.api.Schedule;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Names the runs of a schedule by their due times. Scheduled times are whole seconds. A triggered run is never due at a whole second,
 * and its id ends with the milliseconds, so it cannot take the name of a scheduled run.
 */
public final class RunIds {
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX['-'SSS]", Locale.ROOT);

    private static final Pattern RUN = Pattern.compile(".+\\.\\d{8}T\\d{6}Z(-\\d{3})?");

    private RunIds() {}

    public static GraphId of(GraphId schedule, long dueMillis) {
        GraphId ofSecond = Schedule.runOf(schedule.value(), Instant.ofEpochMilli(dueMillis));
        int millis = Math.floorMod(dueMillis, 1000);
        return millis == 0 ? ofSecond : new GraphId(String.format(Locale.ROOT, "%s-%03d", ofSecond, millis));
    }

    /** Returns the due time of a graph whose id starts with that of the schedule and a dot, or nothing if it is not a run. */
    public static Optional<Long> dueMillis(GraphId schedule, GraphId graph) {
        try {
            Instant due = STAMP.parse(graph.value().substring(schedule.value().length() + 1), Instant::from);
            return Optional.of(due.toEpochMilli())
                    .filter(millis -> of(schedule, millis).equals(graph));
        } catch (DateTimeException otherGraph) {
            return Optional.empty();
        }
    }

    /** Returns whether a graph is named like the run of a schedule. */
    public static boolean isRun(GraphId graph) {
        return RUN.matcher(graph.value()).matches();
    }

    /** Returns the due time for a trigger, which is the first one from the given time on that is not a whole second. */
    static long ofTrigger(long earliestMillis) {
        return earliestMillis % 1000 == 0 ? earliestMillis + 1 : earliestMillis;
    }
}
