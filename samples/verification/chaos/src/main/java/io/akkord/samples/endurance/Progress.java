package io.akkord.samples.endurance;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** Watches a counter of each job, and notices those that stand still. Not safe for use by several threads. */
final class Progress {

    private record Reading(long count, double since, boolean isStalled) {}

    private record Job(int pauseSeconds, Callable<Long> counter) {}

    private final Map<String, Job> jobs = new LinkedHashMap<>();
    private final Map<String, Reading> readings = new LinkedHashMap<>();
    private final Map<String, Long> longestPauses = new LinkedHashMap<>();

    /** @param pauseSeconds how long the job rests between two steps when all is well */
    void watch(String job, int pauseSeconds, Callable<Long> counter) {
        jobs.put(job, new Job(pauseSeconds, counter));
    }

    /** Reads all counters, and returns the jobs that have stalled since the last call. */
    List<String> update(double seconds) throws Exception {
        List<String> stalled = new ArrayList<>();
        for (Map.Entry<String, Job> each : jobs.entrySet()) {
            String job = each.getKey();
            long count = each.getValue().counter().call();
            Reading last = readings.getOrDefault(job, new Reading(count, seconds, false));
            longestPauses.merge(job, Math.round(seconds - last.since()), Math::max);
            if (count != last.count()) {
                last = new Reading(count, seconds, false);
            } else if (!last.isStalled()
                    && seconds - last.since() > each.getValue().pauseSeconds() + Findings.STALL_SECONDS) {
                last = new Reading(count, last.since(), true);
                stalled.add(job);
            }
            readings.put(job, last);
        }
        return stalled;
    }

    Map<String, Long> counts() {
        Map<String, Long> counts = new LinkedHashMap<>();
        readings.forEach((job, reading) -> counts.put(job, reading.count()));
        return counts;
    }

    /** Returns for each job the longest time without progress, in seconds. */
    Map<String, Long> longestPauses() {
        return new LinkedHashMap<>(longestPauses);
    }
}
