package io.akkord.cluster.cli.action;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.admin.GraphSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** What has come of an action on many graphs, or what would come of it, in the order of the graphs. */
public record ActionReport(boolean dryRun, List<Entry> entries) {
    /** Each request wakes its graph, so only so many are under way. */
    private static final int PARALLELISM = 200;

    public enum Outcome {
        ACCEPTED,
        UNCHANGED,
        REFUSED
    }

    /** @param reason why the graph is unchanged or the action was refused; the graph's former state if it was accepted */
    public record Entry(String graph, Outcome outcome, String reason) {}

    /** Carries an action out. A graph that refuses it does not stop the others. A dry run does not check the right to act. */
    public static ActionReport of(Operator operator, GraphAction action, List<GraphSummary> graphs, boolean dryRun) {
        ExecutorService threads =
                Executors.newFixedThreadPool(PARALLELISM, Thread.ofVirtual().factory());
        AtomicBoolean isAway = new AtomicBoolean();
        try {
            List<CompletableFuture<Entry>> entries = graphs.stream()
                    .map(graph -> CompletableFuture.supplyAsync(
                            () -> attempt(graph, isAway, () -> {
                                Supplier<GraphStatus> change = action.prepare(operator, graph);
                                return dryRun ? graph.status() : change.get();
                            }),
                            threads))
                    .toList();
            return new ActionReport(dryRun, entries.stream().map(Results::await).toList());
        } finally {
            threads.shutdownNow();
        }
    }

    private static Entry attempt(GraphSummary graph, AtomicBoolean isAway, Supplier<GraphStatus> action) {
        String id = graph.status().id().value();
        if (isAway.get()) {
            return new Entry(id, Outcome.REFUSED, "it was not tried, because the cluster has stopped answering");
        }
        try {
            return new Entry(action.get().id().value(), Outcome.ACCEPTED, graph.word());
        } catch (GraphAction.NotApplicableException nothingToDo) {
            return new Entry(id, Outcome.UNCHANGED, String.valueOf(nothingToDo.getMessage()));
        } catch (ClusterUnavailableException away) {
            isAway.set(true);
            return new Entry(
                    id, Outcome.REFUSED, "it is not known whether the action was recorded: " + away.getMessage());
        } catch (AkkordException refusal) {
            return new Entry(id, Outcome.REFUSED, String.valueOf(refusal.getMessage()));
        }
    }

    public List<Entry> with(Outcome outcome) {
        return entries.stream().filter(entry -> entry.outcome() == outcome).toList();
    }

    public Json json() {
        Json json = Json.object()
                .put(
                        "accepted",
                        with(Outcome.ACCEPTED).stream().map(Entry::graph).toList())
                .put(
                        "unchanged",
                        with(Outcome.UNCHANGED).stream().map(Entry::graph).toList())
                .put(
                        "refused",
                        with(Outcome.REFUSED).stream()
                                .map(each ->
                                        Json.object().put("graph", each.graph()).put("reason", each.reason()))
                                .toList());
        return dryRun ? json.put("dryRun", true) : json;
    }

    public String text() {
        List<String> lines = new ArrayList<>();
        if (dryRun) {
            with(Outcome.ACCEPTED).forEach(each -> lines.add(each.graph() + "  " + each.reason()));
            lines.add("This was a dry run, and nothing was changed. The result would be:");
        }
        for (Outcome outcome : Outcome.values()) {
            List<Entry> some = with(outcome);
            String example = outcome == Outcome.UNCHANGED && !some.isEmpty()
                    ? "  (for example, " + some.getFirst().reason() + ")"
                    : "";
            lines.add(String.format(
                    Locale.ROOT, "%-10s %,d%s", outcome.name().toLowerCase(Locale.ROOT), some.size(), example));
        }
        with(Outcome.REFUSED).forEach(each -> lines.add(each.graph() + ": " + each.reason()));
        return String.join("\n", lines);
    }
}
