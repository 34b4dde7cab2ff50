package io.akkord.core.history;

import io.akkord.core.history.Runs.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The runs in a stretch of time, as coarse as a picture of it is: those of a lane that together are narrower than a step are one bar. */
public final class Bars {

    /**
     * Runs that follow each other in a lane.
     *
     * @param first of them
     * @param event that has recorded the last of them
     */
    public record Bar(Run first, int count, long endMicros, long event) {

        private Bar with(Run next) {
            return new Bar(first, count + 1, next.endMicros(), Math.max(event, next.event()));
        }
    }

    private Bars() {}

    /** A lane has at most two bars a step. */
    public static List<Bar> of(Runs runs, long fromMicros, long toMicros, int steps) {
        long step = (toMicros - fromMicros) / steps;
        List<Bar> bars = new ArrayList<>();
        Map<Long, Integer> lastOfLane = new HashMap<>();
        runs.forEach(run -> {
            if (run.endMicros() < fromMicros || run.startMicros() > toMicros) {
                return;
            }
            long lane = ((long) run.worker() << Integer.SIZE) + run.lane();
            Integer last = lastOfLane.get(lane);
            if (last != null && run.endMicros() - bars.get(last).first().startMicros() <= step) {
                bars.set(last, bars.get(last).with(run));
            } else {
                lastOfLane.put(lane, bars.size());
                bars.add(new Bar(run, 1, run.endMicros(), run.event()));
            }
        });
        return bars;
    }
}
