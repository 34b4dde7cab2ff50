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
import io.akkord.cluster.cli.output.Terminal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The {@link Standing}s that the tasks of a graph have given so far, best first. */
record Standings(List<Standing> all) {
    private static final int SHOWN = 10;
    private static final int ASKED_AT_ONCE = 200;
    private static final int FEW_TASKS = 5_000;
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final Standings NONE = new Standings(List.of());

    /** The state of a graph is worth showing without them, so a failure is only told. */
    static Standings of(GraphStatus status, GraphHandle<?> graph, Terminal terminal) {
        if (status.recorded() == 0 || status.state() == GraphStatus.State.DAMAGED) {
            return NONE;
        }
        try {
            return status.tasks() <= FEW_TASKS || hasFirst(graph) ? read(graph) : NONE;
        } catch (AkkordException e) {
            terminal.say("standings, if there are any, cannot be shown: " + e.getMessage());
            return NONE;
        }
    }

    /** Spares other graphs, which may have millions of tasks, the list of all. */
    private static boolean hasFirst(GraphHandle<?> graph) {
        try {
            return Answers.within(graph.result(Standing.KEY + 0), PATIENCE_NANOS) instanceof Standing;
        } catch (TimeoutException | TaskFailedException notDone) {
            return true;
        } catch (GraphNotFoundException | GraphCancelledException none) {
            return false;
        }
    }

    private static Standings read(GraphHandle<?> graph) {
        List<String> keys = Answers.of(graph.tasks()).stream()
                .filter(task -> task.state() == TaskStatus.State.COMPLETED)
                .map(TaskStatus::key)
                .filter(key -> key.matches(Standing.KEY + "\\d+"))
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
        List<Standing> all = new ArrayList<>();
        for (int from = 0; from < keys.size(); from += ASKED_AT_ONCE) {
            List<CompletionStage<Object>> asked = keys.stream()
                    .skip(from)
                    .limit(ASKED_AT_ONCE)
                    .map(graph::result)
                    .toList();
            for (CompletionStage<Object> answer : asked) {
                if (Answers.of(answer) instanceof Standing standing) {
                    all.add(standing);
                }
            }
        }
        all.sort(Comparator.comparingInt(Standing::round)
                .thenComparingDouble(Standing::merit)
                .reversed());
        return new Standings(List.copyOf(all));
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
