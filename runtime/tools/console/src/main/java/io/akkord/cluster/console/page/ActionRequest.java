package io.akkord.cluster.console.page;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphId;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.action.ActionReport;
import io.akkord.cluster.cli.action.GraphAction;
import io.akkord.cluster.cli.action.GraphActions;
import io.akkord.cluster.cli.action.Operator;
import io.akkord.cluster.cli.action.SharingOptions;
import io.akkord.cluster.cli.output.Json;
import io.akkord.core.admin.GraphSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An action that a page asks for. It is carried out by the code of the command line, so the cluster checks and audits it.
 *
 * @param fields what the user has entered, such as the name and the value of a signal
 */
record ActionRequest(String action, List<String> graphs, boolean dryRun, Map<String, String> fields) {
    static final int MOST_BYTES = 256 * 1024;

    /** As in {@code ActionDialog.tsx}, which divides a longer list. */
    private static final int MOST_GRAPHS = 100;

    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);

    ActionRequest {
        graphs = List.copyOf(graphs);
        fields = Map.copyOf(fields);
    }

    static ActionRequest parse(byte[] body) {
        String form = "the request must be JSON with action, dryRun, fields and at most " + MOST_GRAPHS + " graphs";
        try {
            return Optional.ofNullable(JSON.readValue(body, ActionRequest.class))
                    .filter(request -> request.graphs.size() <= MOST_GRAPHS)
                    .orElseThrow(() -> new SettingsException(form));
        } catch (IOException malformed) {
            throw new SettingsException(form);
        }
    }

    Json carryOut(ClusterSession session) {
        Operator operator = Operator.of(session, session.admin());
        GraphAction chosen = choose(operator.name());
        List<GraphSummary> found = new ArrayList<>();
        List<ActionReport.Entry> entries = new ArrayList<>();
        for (String graph : new LinkedHashSet<>(graphs)) {
            operator.admin()
                    .describe(GraphId.of(graph))
                    .ifPresentOrElse(
                            found::add,
                            () -> entries.add(new ActionReport.Entry(
                                    graph, ActionReport.Outcome.UNCHANGED, "there is no such graph")));
        }
        entries.addAll(ActionReport.of(operator, chosen, found, dryRun).entries());
        return Json.object()
                .put(
                        "entries",
                        entries.stream()
                                .map(entry -> Json.object()
                                        .put("graph", entry.graph())
                                        .put("outcome", entry.outcome().name())
                                        .put("reason", entry.reason()))
                                .toList());
    }

    private GraphAction choose(String user) {
        Query given = new Query(fields);
        return switch (action) {
            case "signal" ->
                GraphActions.signal(
                        given.text("name"),
                        given.text("value"),
                        given.optional("type"),
                        given.optional("idempotencyKey"));
            case "retry" -> GraphActions.retry();
            case "cancel" ->
                GraphActions.cancel(
                        given.optional("reason").orElse("cancelled by " + user + " in the console"),
                        given.optional("force").isPresent());
            case "accept" -> GraphActions.acceptChangedCode();
            case "pause" -> GraphActions.pause(given.optional("reason").orElse(""));
            case "resume" -> GraphActions.resume();
            case "reassign" ->
                GraphActions.reassign(SharingOptions.change(
                        given.optional("pool"), number(given, "priority"), number(given, "weight")));
            default ->
                throw new SettingsException(
                        "the action is unknown; give signal, retry, cancel, accept, pause, resume or reassign");
        };
    }

    private static Optional<Integer> number(Query given, String name) {
        try {
            return given.optional(name).map(Integer::valueOf);
        } catch (NumberFormatException malformed) {
            throw new SettingsException("the " + name + " must be a whole number");
        }
    }
}
