package io.akkord.cluster.cli.journal;

import io.akkord.api.SettingsException;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.persistence.migration.PostgresMigration;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresSchema;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "create-schema",
        description = {
            "Creates the journal's tables in PostgreSQL.",
            "Existing tables are left unchanged. The default database is akkord at 127.0.0.1:5432, and"
                    + " the settings below akkord.journal.postgresql select another database."
        })
final class JournalCreateSchemaCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Option(names = "--show-sql", description = "Prints the SQL statements without running them.")
    private boolean showSql;

    JournalCreateSchemaCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        PostgresAccess database = options.database()
                .orElseThrow(() -> new SettingsException("akkord.journal.backend is leveldb, which needs no schema; add"
                        + " --profile postgresql, or --set akkord.journal.backend=postgresql"));
        PostgresSchema schema = new PostgresSchema(database);
        if (showSql) {
            context.terminal().data(schema.sql().stripTrailing());
            return ExitCode.OK;
        }
        if (schema.exists()) {
            PostgresMigration.run(database);
        }
        schema.create();
        context.terminal().say("The journal is ready: " + database);
        if (options.json()) {
            context.terminal()
                    .data(Json.object().put("schema", database.schema()).put("ready", true));
        }
        return ExitCode.OK;
    }
}
