package io.akkord.cluster.cli.journal;

import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.internal.StreamFigures;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.JournalOptions;
import io.akkord.cluster.cli.command.StoredGraphConverter;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.checkpoint.CheckpointStore;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.StoreRows;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.ValueCodec;
import io.akkord.persistence.chain.Damage;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.verify.Finding;
import io.akkord.persistence.verify.JournalCheck;
import io.akkord.persistence.verify.StoreCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Says what of a journal is whole. Writes nothing. */
@Command(
        name = "verify",
        description = {
            "Checks a journal or a backup for damage.",
            "The command checks event histories, journal files, snapshots, stored results, code that programs have"
                    + " sent and stream state, and reports where each problem is. It changes nothing.",
            "The exit code is 0 if all acknowledged data is intact, and 7 if any data is damaged."
        })
final class JournalVerifyCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final JournalOptions options = new JournalOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR|GRAPH",
            description = "Selects what to check: a coordinator directory, a journal directory or one graph. Default:"
                    + " everything in --directory.")
    private @Nullable String target;

    JournalVerifyCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        String name = target;
        if (options.database().isPresent()) {
            return database(name);
        }
        Path journal = name == null ? options.journal() : options.journalOfDirectoryOr(name);
        boolean all = name == null || Files.isDirectory(Path.of(name));
        Predicate<String> wanted = name == null || all ? id -> true : named(name);
        List<Finding> findings = new ArrayList<>();
        JournalCheck.run(
                journal,
                options.beside(journal, "snapshots"),
                storeCheck(options.checkpointsBeside(journal)),
                wanted,
                finding -> {
                    findings.add(finding);
                    print(finding);
                });
        if (!all
                && findings.stream()
                        .noneMatch(each -> each instanceof Finding.History
                                || each instanceof Finding.Name
                                || each instanceof Finding.State)) {
            throw new GraphNotFoundException(
                    "the journal " + journal + " has no graph \"" + name + "\"; \"akkord journal list\" shows all");
        }
        return summarize(journal.toString(), findings);
    }

    private int database(@Nullable String name) {
        List<Finding> findings = new ArrayList<>();
        Predicate<String> wanted = name == null ? id -> true : named(name);
        Consumer<Finding> report = finding -> {
            findings.add(finding);
            print(finding);
        };
        try (GraphJournal histories = options.open()) {
            JournalCheck.run(histories, wanted, report);
        }
        StoreLocation store = options.checkpoints("");
        if (options.namesCheckpoints()) {
            storeCheck(store).run(options::open, wanted, report);
        } else if (StoreRows.of(store).isPresent()) {
            checkRows(store, wanted, report);
        } else {
            context.terminal()
                    .say("Stored results, sent code and the state of streams were not checked; specify"
                            + " their location with akkord.storage.checkpoints or --directory");
        }
        if (name != null && findings.isEmpty()) {
            throw new GraphNotFoundException(
                    "the database has no graph \"" + name + "\"; \"akkord journal list\" shows all");
        }
        return summarize("the database", findings);
    }

    /** What the database lacks may be in a directory that this command was not told of. */
    private void checkRows(StoreLocation store, Predicate<String> wanted, Consumer<Finding> report) {
        CheckpointStore results = new CheckpointStore(store);
        List<Finding> unconfirmed = new ArrayList<>();
        storeCheck(store).run(options::open, wanted, finding -> {
            if (finding.verdict() == Finding.Verdict.WHOLE
                    || (finding instanceof Finding.Checkpoint result
                            && results.exists(new GraphId(result.graph()), result.task()))) {
                report.accept(finding);
            } else {
                unconfirmed.add(finding);
            }
        });
        if (!unconfirmed.isEmpty()) {
            context.terminal()
                    .say(
                            unconfirmed.size()
                                    + " stored results, programs or states of streams were not checked, because the database has no intact copy; specify the location of the other files with akkord.storage.checkpoints or --directory");
        }
    }

    static StoreCheck storeCheck(StoreLocation checkpoints) {
        AllowList figures = AllowList.of(List.of(StableNames.of(StreamFigures.class)));
        return new StoreCheck(checkpoints, new ValueCodec(figures, StreamFigures.class.getClassLoader())::decode);
    }

    private static Predicate<String> named(String name) {
        String graph = new StoredGraphConverter().convert(name);
        return id -> id.equals(name)
                || (JournalOptions.isGraph(id) && JournalOptions.graphOf(id).equals(graph));
    }

    private void print(Finding finding) {
        if (options.json()) {
            context.terminal().data(FindingView.json(finding));
        } else if (finding.verdict() != Finding.Verdict.WHOLE || finding instanceof Finding.History) {
            context.terminal().data(FindingView.line(finding));
        }
    }

    private int summarize(String journal, List<Finding> findings) {
        long damaged = count(findings, Finding.Verdict.DAMAGED);
        long harmless = count(findings, Finding.Verdict.HARMLESS);
        if (options.json()) {
            context.terminal()
                    .data(Json.object()
                            .put("kind", "summary")
                            .put("journal", journal)
                            .put("verdict", damaged > 0 ? "DAMAGED" : "WHOLE")
                            .put("checked", findings.size())
                            .put("damaged", damaged)
                            .put("harmless", harmless));
        }
        context.terminal()
                .say(findings.size() + " histories and files checked in " + journal + ": " + damaged + " damaged"
                        + (harmless > 0 ? ", " + harmless + " with corrupt bytes that caused no data loss" : ""));
        return damaged > 0 ? worst(findings) : ExitCode.OK;
    }

    private static int worst(List<Finding> findings) {
        List<Damage> histories = new ArrayList<>();
        for (Finding each : findings) {
            if (each instanceof Finding.History history) {
                history.damage().ifPresent(histories::add);
            } else if (each.verdict() == Finding.Verdict.DAMAGED) {
                return ExitCode.DAMAGED;
            }
        }
        return ExitCode.of(histories);
    }

    private static long count(List<Finding> findings, Finding.Verdict verdict) {
        return findings.stream().filter(each -> each.verdict() == verdict).count();
    }
}
