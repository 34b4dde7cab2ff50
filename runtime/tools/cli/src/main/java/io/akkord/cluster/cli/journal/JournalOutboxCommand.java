package io.akkord.cluster.cli.journal;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.HumanFormat;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.TextTable;
import io.akkord.persistence.outbox.OutboxTable;
import io.akkord.persistence.postgres.IndexTables;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresProblems;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "outbox",
        description = {
            "Lists the undelivered starts and signals of transactions.",
            "A pending request is delivered automatically. A refused request stays until you retry or discard it, and makes the listing exit with code 1."
        })
final class JournalOutboxCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Option(
            names = "--retry",
            paramLabel = "GRAPH",
            description = "Delivers the refused requests for this graph again.")
    private List<String> retried = new ArrayList<>();

    @Option(names = "--discard", paramLabel = "GRAPH", description = "Deletes the refused requests for this graph.")
    private List<String> discarded = new ArrayList<>();

    JournalOutboxCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        PostgresAccess database = options.database()
                .orElseThrow(
                        () -> new SettingsException(
                                "akkord.journal.backend is leveldb, which has no outbox; give the coordinator's settings with --conf"));
        OutboxTable table = new OutboxTable(new IndexTables(database.schema()));
        try (Connection connection = database.connectPatiently("akkord outbox")) {
            for (String graph : retried) {
                report("retried", graph, table.retry(connection, GraphId.of(graph)));
            }
            for (String graph : discarded) {
                report("discarded", graph, table.discard(connection, GraphId.of(graph)));
            }
            return retried.isEmpty() && discarded.isEmpty() ? list(table.list(connection)) : ExitCode.OK;
        } catch (SQLException e) {
            throw PostgresProblems.explain(database, e);
        }
    }

    private void report(String action, String graph, int count) {
        if (count == 0) {
            throw new GraphNotFoundException("the outbox has no refused request for graph " + graph
                    + "; \"akkord journal outbox\" lists all requests");
        }
        context.terminal().say(graph + ": " + action + " " + HumanFormat.count(count, "request"));
        if (options.json()) {
            context.terminal().data(Json.object().put("graph", graph).put(action, count));
        }
    }

    private int list(List<OutboxTable.Entry> entries) {
        TextTable text = new TextTable("GRAPH", "KIND", "CREATED", "STATE", "PROBLEM");
        for (OutboxTable.Entry entry : entries) {
            String kind = entry.isSignal() ? "signal" : "start";
            String state = entry.isRefused() ? "refused" : "pending";
            text.add(entry.graph(), kind, entry.created(), state, entry.problem());
            if (options.json()) {
                context.terminal()
                        .data(Json.object()
                                .put("id", entry.id())
                                .put("graph", entry.graph().value())
                                .put("kind", kind)
                                .put("created", entry.created().toString())
                                .put("state", state)
                                .put("problem", entry.problem()));
            }
        }
        if (!options.json()) {
            context.terminal().data(entries.isEmpty() ? "The outbox is empty." : text.toString());
        }
        return entries.stream().anyMatch(OutboxTable.Entry::isRefused) ? ExitCode.FAILED : ExitCode.OK;
    }
}
