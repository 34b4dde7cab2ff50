package io.akkord.samples.futures;

import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.ArrayList;
import java.util.List;

/** The loop of Dask's tutorial on {@code delayed}: plain functions become tasks, and nothing runs before {@code compute}. */
public final class DelayedTutorial {
    private DelayedTutorial() {}

    public static int inc(int x) {
        return x + 1;
    }

    public static int twice(int x) {
        return x * 2;
    }

    public static int total(Session akkord, List<Integer> data) {
        List<Task<Integer>> output = new ArrayList<>();
        for (int x : data) {
            Task<Integer> a = Task.call(DelayedTutorial::inc, x);
            Task<Integer> b = Task.call(DelayedTutorial::twice, x);
            output.add(Task.combine(Integer::sum, a, b));
        }
        return akkord.compute(Task.fold(output, Integer::sum));
    }
}
