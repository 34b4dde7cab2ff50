package io.akkord.api.internal;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps the tasks of one partition on one worker, also across graphs, so that they find what the worker has cached. They
 * leave it only while other graphs block it. An affinity is stored in the place of {@link TaskOptions#node()}.
 *
 * <p>The partitions of a group are spread by rendezvous hashing with bounded loads (Mirrokni, Thorup and Zadimoghaddam, 2018).
 * Each takes its best worker that has less than an even share, so few of them move when a worker comes or goes.
 */
public record Affinity(int group, int partition, int partitions) {

    private static final Pattern TEXT = Pattern.compile("of partition (\\d{1,4})/(\\d{1,4}) in group ([0-9a-f]{1,8})");

    public static Optional<Affinity> of(TaskOptions options) {
        return options.node()
                .map(TEXT::matcher)
                .filter(Matcher::matches)
                .map(text -> new Affinity(
                        Integer.parseUnsignedInt(text.group(3), 16),
                        Integer.parseInt(text.group(1)),
                        Integer.parseInt(text.group(2))))
                .filter(affinity -> affinity.partition < affinity.partitions);
    }

    public <T> Task<T> bind(Task<T> task) {
        return task.withOptions(task.options()
                .withNode("of partition " + partition + "/" + partitions + " in group " + Integer.toHexString(group)));
    }

    /** The index of the chosen worker in a list that is not empty. The order of the list does not affect the choice. */
    public int choose(List<String> workerIds) {
        int share = (partitions + workerIds.size() - 1) / workerIds.size();
        int[] loads = new int[workerIds.size()];
        int best = 0;
        for (int next = 0; next <= partition; next++) {
            long bestScore = Long.MIN_VALUE;
            for (int worker = 0; worker < loads.length; worker++) {
                long score = StableHash.draw(
                        StableHash.draw(group, next), workerIds.get(worker).hashCode());
                if (loads[worker] < share && score >= bestScore) {
                    best = worker;
                    bestScore = score;
                }
            }
            loads[best]++;
        }
        return best;
    }
}
