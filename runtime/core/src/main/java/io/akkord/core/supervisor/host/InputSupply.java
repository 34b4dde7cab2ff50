package io.akkord.core.supervisor.host;

import io.akkord.core.collection.ByteList;
import io.akkord.core.collection.IntList;
import io.akkord.core.message.ToWorker;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;

/** Supplies workers with inputs that only the journal holds. A failed read is repeated, because a task waits for it. */
record InputSupply(GraphContext graph, WorkerLinks links) {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** Results that are no longer in the journal reach the worker by other means. */
    void supply(int worker, int[] tasks) {
        int[] wanted = Arrays.stream(tasks)
                .filter(task -> graph.scheduler().results().inlineEvent(task) > 0)
                .toArray();
        if (wanted.length > 0) {
            graph.readResults(wanted, answer -> {
                if (answer instanceof StoreAnswer.Done<Map<Integer, byte[]>> read) {
                    send(worker, wanted, read.value());
                } else {
                    repeat(worker, wanted, answer.reason());
                }
            });
        }
    }

    private void send(int worker, int[] wanted, Map<Integer, byte[]> found) {
        IntList tasks = new IntList();
        IntList lengths = new IntList();
        ByteList values = new ByteList();
        IntList missing = new IntList();
        for (int task : wanted) {
            byte[] value = found.get(task);
            if (value == null) {
                missing.add(task);
            } else {
                tasks.add(task);
                lengths.add(value.length);
                values.addAll(value, 0, value.length);
            }
        }
        links.send(worker, new ToWorker.SupplyInputs(tasks.toArray(), lengths.toArray(), values.toArray()));
        links.flush();
        if (!missing.isEmpty()) {
            repeat(worker, missing.toArray(), "results are not where they were recorded");
        }
    }

    private void repeat(int worker, int[] tasks, String reason) {
        graph.host()
                .log(
                        System.Logger.Level.ERROR,
                        tasks.length + " inputs could not be read from the journal and are read again: " + reason);
        graph.host().timers().after(PAUSE, () -> supply(worker, tasks));
    }
}
