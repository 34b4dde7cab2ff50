package io.akkord.cluster.cli.journal;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The commands that look after a journal. */
@Command(
        name = "journal",
        description = {
            "Inspects, backs up and maintains the journal.",
            "The journal is the log in which coordinators record the events of every graph.",
            "The subcommands list, show, prune and backup can work through a running coordinator (--cluster). A"
                    + " subcommand that opens a journal directory itself requires that no other process has the"
                    + " directory open. A journal in PostgreSQL can be read at any time."
        })
public final class JournalCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    /** With the commands below it. */
    public static CommandGroup group(CommandContext context) {
        return CommandGroup.of(new JournalCommand())
                .add("list", () -> new JournalListCommand(context))
                .add("show", () -> new JournalShowCommand(context))
                .add("replay", () -> new JournalReplayCommand(context))
                .add("verify", () -> new JournalVerifyCommand(context))
                .addContributions(context, "journal")
                .add("backup", () -> new JournalBackupCommand(context))
                .add("restore", () -> new JournalRestoreCommand(context))
                .add("export", () -> new JournalExportCommand(context))
                .add("import", () -> new JournalImportCommand(context))
                .add("prune", () -> new JournalPruneCommand(context))
                .add("prune-code", () -> new JournalPruneCodeCommand(context))
                .add("compact", () -> new JournalCompactCommand(context))
                .add("repair", () -> new JournalRepairCommand(context))
                .add("outbox", () -> new JournalOutboxCommand(context))
                .add("create-schema", () -> new JournalCreateSchemaCommand(context));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Specify a subcommand of journal: "
                        + String.join(", ", spec.subcommands().keySet()));
    }
}
