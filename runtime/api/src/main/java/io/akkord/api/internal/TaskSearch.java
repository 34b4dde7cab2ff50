package io.akkord.api.internal;

import io.akkord.api.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Searches a task and its dependencies without recursion. */
public final class TaskSearch {

    private TaskSearch() {}

    /** Returns each task object that meets the condition once. Literals are left out. */
    public static List<Task<?>> find(Task<?> root, Predicate<Task<?>> condition) {
        List<Task<?>> found = new ArrayList<>();
        Set<Task<?>> seen = new HashSet<>();
        Set<List<Task<?>>> seenLists = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Task<?>> open = new ArrayDeque<>(List.of(root));
        while (!open.isEmpty()) {
            Task<?> task = open.pop();
            if (task.kind() != Task.Kind.LITERAL && seen.add(task)) {
                if (condition.test(task)) {
                    found.add(task);
                }
                // The readers of an exchange share one list of producers.
                if (seenLists.add(task.inputs())) {
                    task.inputs().forEach(open::push);
                }
            }
        }
        return found;
    }
}
