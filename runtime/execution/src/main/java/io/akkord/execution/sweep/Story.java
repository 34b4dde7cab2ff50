package io.akkord.execution.sweep;

import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.loop.EventLoop;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/** The steps of one run, as a report tells them. */
final class Story {
    /** A long run is told by this many steps around each disturbance and before its end. */
    private static final int CONTEXT = 15;

    private record Step(long millis, String text, boolean isDisturbance) {}

    private final EventLoop loop;
    private final List<Step> steps = new ArrayList<>();

    Story(EventLoop loop) {
        this.loop = loop;
    }

    void add(String text) {
        add(text, false);
    }

    void add(String text, boolean isDisturbance) {
        steps.add(new Step(loop.wallMillis() - InlineCluster.VIRTUAL_START.toEpochMilli(), text, isDisturbance));
    }

    String situation() {
        List<String> all =
                steps.stream().filter(Step::isDisturbance).map(Step::text).toList();
        return all.isEmpty() ? "none" : String.join(", and then ", all);
    }

    List<String> lines() {
        BitSet shown = new BitSet();
        for (int i = 0; i < steps.size(); i++) {
            if (steps.get(i).isDisturbance() || i == steps.size() - 1) {
                shown.set(Math.max(0, i - CONTEXT), i + CONTEXT + 1);
            }
        }
        List<String> lines = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            if (shown.get(i)) {
                lines.add(String.format(
                        Locale.ROOT,
                        "%9.3f s %s %s",
                        step.millis() / 1000.0,
                        step.isDisturbance() ? ">>" : "  ",
                        step.text()));
            } else if (i == 0 || shown.get(i - 1)) {
                lines.add("              (" + (shown.nextSetBit(i) - i) + " more steps)");
            }
        }
        return lines;
    }
}
