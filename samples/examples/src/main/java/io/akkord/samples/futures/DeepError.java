package io.akkord.samples.futures;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import java.util.List;
import java.util.stream.IntStream;

/** One leaf of a tree throws: the caller gets its key, and its exception with type, message and line. */
public final class DeepError {
    private DeepError() {}

    public static int parse(String text) {
        return Integer.parseInt(text);
    }

    public static String sum(Session akkord, List<String> rows) {
        List<Task<Integer>> numbers = IntStream.range(0, rows.size())
                .mapToObj(i -> Task.call(DeepError::parse, rows.get(i)).withKey("row-" + i))
                .toList();
        try {
            return "the sum is " + akkord.compute(Task.reduce(numbers, 2, Integer::sum));
        } catch (TaskFailedException failed) {
            if (failed.getCause() instanceof NumberFormatException cause) {
                return failed.key() + " is no number: " + cause.getMessage();
            }
            throw failed;
        }
    }
}
