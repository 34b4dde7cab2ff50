package io.akkord.cluster.cli.graph;

import io.akkord.api.AkkordException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.supervisor.workers.ChangedCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Accepts changed code for many graphs, and says what came of it. */
final class CodeAcceptance {
    /** Each request wakes its graph, so only so many are under way. */
    private static final int AT_ONCE = 200;

    /** A graph that was asleep learns of a change only after the first request has made it ask its workers. */
    private static final int ASKS = 5;

    private static final Executor LATER = CompletableFuture.delayedExecutor(400, TimeUnit.MILLISECONDS);

    private final List<String> accepted = new ArrayList<>();
    private final List<String> unchanged = new ArrayList<>();
    private final Map<String, String> refused = new LinkedHashMap<>();

    private CodeAcceptance() {}

    static CodeAcceptance of(Session session, List<GraphId> graphs, String by) {
        CodeAcceptance outcome = new CodeAcceptance();
        for (int from = 0; from < graphs.size(); from += AT_ONCE) {
            Map<GraphId, CompletionStage<GraphStatus>> answers = new LinkedHashMap<>();
            graphs.subList(from, Math.min(graphs.size(), from + AT_ONCE))
                    .forEach(id -> answers.put(id, accept(session.attach(id), by)));
            answers.forEach((id, answer) -> outcome.note(id.value(), answer));
        }
        return outcome;
    }

    /** As {@link GraphHandle#acceptChanged}, also of a graph that has not met the change yet. */
    static CompletionStage<GraphStatus> accept(GraphHandle<?> graph, String by) {
        return accept(graph, by, ASKS);
    }

    private static CompletionStage<GraphStatus> accept(GraphHandle<?> graph, String by, int asks) {
        return graph.acceptChanged(by)
                .exceptionallyCompose(error -> asks > 1 && isUnchanged(Results.causeOf(error))
                        ? CompletableFuture.supplyAsync(() -> asks - 1, LATER)
                                .thenCompose(left -> accept(graph, by, left))
                        : CompletableFuture.failedStage(error));
    }

    private static boolean isUnchanged(Throwable refusal) {
        return ChangedCode.isNothingToAccept(String.valueOf(refusal.getMessage()));
    }

    private void note(String graph, CompletionStage<GraphStatus> answer) {
        try {
            Results.await(answer);
            accepted.add(graph);
        } catch (AkkordException refusal) {
            if (isUnchanged(refusal)) {
                unchanged.add(graph);
            } else {
                refused.put(graph, String.valueOf(refusal.getMessage()));
            }
        }
    }

    boolean hasRefusals() {
        return !refused.isEmpty();
    }

    Json json() {
        return Json.object()
                .put("accepted", accepted)
                .put("unchanged", unchanged)
                .put(
                        "refused",
                        refused.entrySet().stream()
                                .map(each -> Json.object()
                                        .put("graph", each.getKey())
                                        .put("reason", each.getValue()))
                                .toList());
    }

    String text() {
        return String.format(
                        Locale.ROOT,
                        "accepted   %,d%nunchanged  %,d%nrefused    %,d",
                        accepted.size(),
                        unchanged.size(),
                        refused.size())
                + refused.entrySet().stream()
                        .map(each -> "\n" + each.getKey() + ": " + each.getValue())
                        .collect(Collectors.joining());
    }
}
