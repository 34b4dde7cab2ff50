package io.akkord.execution.call;

import io.akkord.api.Task;
import io.akkord.api.internal.TaskSearch;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.graph.growth.CallHeader.Place;
import io.akkord.core.graph.growth.CallHeader.Reuse;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Remembers in which call one run of a body has used each {@code Task} object last, so that a further call can refer to it. */
final class UsedTasks {

    private static final Logger LOG = LoggerFactory.getLogger(UsedTasks.class);

    /** How a call uses the task that it asks for. Its inputs are always used {@link #OTHERWISE}. */
    enum Use {
        COMPUTED,
        SUBMITTED,
        OTHERWISE
    }

    private record Last(Place place, Use use) {}

    private final Map<Task<?>, Last> used = new WeakHashMap<>();
    private boolean hasWarned;

    /** Returns the tasks of a compiled call that may have consequences, with their indexes. */
    static Map<Task<?>, Integer> in(Task<?> wanted, GraphCompiler compiler) {
        Map<Task<?>, Integer> indexes = new LinkedHashMap<>();
        for (Task<?> task : TaskSearch.find(wanted, UsedTasks::mayHaveConsequences)) {
            int index = compiler.numberOf(task);
            if (index >= 0) {
                indexes.put(task, index);
            }
        }
        return indexes;
    }

    private static boolean mayHaveConsequences(Task<?> task) {
        return task.options().impure() || task.kind() == Task.Kind.GROW || task.kind() == Task.Kind.CALL;
    }

    /** Returns the references of a new call to earlier ones. */
    List<Reuse> reuses(Map<Task<?>, Integer> tasks, Task<?> wanted, Use use) {
        List<Reuse> reuses = new ArrayList<>();
        tasks.forEach((task, index) -> {
            Last last = used.get(task);
            if (last != null && !(task == wanted && isRepetition(task, last, use))) {
                reuses.add(new Reuse(index, last.place()));
            }
        });
        return reuses;
    }

    /** Released programs may compute one object repeatedly in order to run it each time, or submit it repeatedly if it is no effect. */
    private static boolean isRepetition(Task<?> task, Last last, Use use) {
        return last.use() == use
                && (use == Use.COMPUTED
                        || (use == Use.SUBMITTED && !task.options().effect()));
    }

    /** Warns once if a new call runs an effect again. */
    void warnIfRepeated(Task<?> wanted, Use use, Supplier<String> call) {
        Last last = used.get(wanted);
        if (!hasWarned && last != null && wanted.options().effect() && isRepetition(wanted, last, use)) {
            hasWarned = true;
            LOG.warn(
                    "{} again with the same Task object, so the effect runs again with a new token; create a new Task if that is meant, or keep the first result",
                    call.get());
        }
    }

    /** Takes the places that the tasks of a call have in the recorded call. */
    void note(Map<Task<?>, Place> places, Task<?> wanted, Use use) {
        places.forEach((task, place) -> {
            Last last = used.get(task);
            boolean isDirect = task == wanted && (last == null || last.use() == use);
            used.put(task, new Last(place, isDirect ? use : Use.OTHERWISE));
        });
    }
}
