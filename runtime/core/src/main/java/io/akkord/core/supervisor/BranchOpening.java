package io.akkord.core.supervisor;

import io.akkord.core.await.Given;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.event.Timeline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

/**
 * The first messages on a link of a graph whose journal may have lost commits, or whose code was replaced.
 *
 * @param recorded the results that were stored before this supervisor's first link. All later ones are of its own branch.
 */
record BranchOpening(List<ToWorker> recorded) {
    private static final int RESULTS_PER_MESSAGE = 4096;

    static BranchOpening of(Map<Integer, Integer> digests) {
        int[] tasks = digests.keySet().stream()
                .mapToInt(Integer::intValue)
                .filter(number -> number < Given.FIRST_STORED)
                .toArray();
        List<ToWorker> messages = new ArrayList<>();
        for (int from = 0; from < tasks.length; from += RESULTS_PER_MESSAGE) {
            int[] some = Arrays.copyOfRange(tasks, from, Math.min(tasks.length, from + RESULTS_PER_MESSAGE));
            messages.add(new ToWorker.RecordedDigests(
                    some, Arrays.stream(some).map(digests::get).toArray()));
        }
        return new BranchOpening(messages);
    }

    List<ToWorker> messages(ToWorker.OpenGraph open, Timeline timeline) {
        List<ToWorker> all = new ArrayList<>();
        all.add(new ToWorker.OpenBranch(open, timeline.branch(), timeline.marks()));
        all.addAll(recorded);
        return all;
    }
}
