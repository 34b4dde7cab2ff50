package io.akkord.cluster.cli.graph;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Standing;
import io.akkord.api.TaskFailedException;
import io.akkord.api.TaskStatus;
import io.akkord.cluster.cli.output.Json;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The {@link Standing}s that the tasks of a graph have given so far, best first. */
record Standings(List<Standing> all) {
    private static final int SHOWN = 10;
    private static final int ASKED_AT_ONCE = 200;
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

    static Standings of(GraphStatus status, GraphHandle<?> graph) {
        if (status.recorded() == 0 || status.state() == GraphStatus.State.DAMAGED || !mayHaveAny(graph)) {
            return new Standings(List.of());
        }
        List<String> keys = Answers.of(graph.tasks()).stream()
                .filter(task -> task.state() == TaskStatus.State.COMPLETED)
                .map(TaskStatus::key)
                .filter(key -> key.startsWith(Standing.KEY))
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
        List<Standing> all = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += ASKED_AT_ONCE) {
            List<CompletionStage<Object>> asked = keys.stream()
                    .skip(from)
                    .limit(ASKED_AT_ONCE)
                    .map(graph::result)
                    .toList();
            asked.forEach(answer -> standing(answer).ifPresent(all::add));
        }
        all.sort(Comparator.comparingInt(Standing::round)
                .thenComparingDouble(Standing::merit)
                .reversed());
        return new Standings(List.copyOf(all));
    }

    /** Spares other graphs, which may have millions of tasks, the list of all. */
    private static boolean mayHaveAny(GraphHandle<?> graph) {
        try {
            return Answers.within(graph.result(Standing.KEY + 0), PATIENCE_NANOS) instanceof Standing;
        } catch (TimeoutException | TaskFailedException notDone) {
            return true;
        } catch (AkkordException none) {
            return false;
        }
    }

    private static Optional<Standing> standing(CompletionStage<Object> answer) {
        try {
            return Answers.of(answer) instanceof Standing standing ? Optional.of(standing) : Optional.empty();
        } catch (GraphNotFoundException | GraphCancelledException gone) {
            return Optional.empty();
        }
    }

    /** Adds all of them, if there are any. */
    Json addTo(Json status) {
        List<Json> each = all.stream()
                .map(standing -> Json.object()
                        .put("round", standing.round())
                        .put("merit", standing.merit())
                        .put("text", standing.text()))
                .toList();
        return each.isEmpty() ? status : status.put("standings", each);
    }

    /** The best, as lines to follow others. A control character in a text would be a command to the terminal. */
    String text() {
        StringBuilder text = new StringBuilder();
        if (!all.isEmpty()) {
            text.append(String.format(Locale.ROOT, "%nstandings      %,d, best first", all.size()));
        }
        for (int i = 0; i < Math.min(SHOWN, all.size()); i++) {
            text.append(String.format(
                    Locale.ROOT, "%n%4d  %s", i + 1, all.get(i).text().replaceAll("\\p{Cc}", " ")));
        }
        return text.toString();
    }
}
