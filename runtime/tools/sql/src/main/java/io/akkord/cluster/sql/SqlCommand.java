package io.akkord.cluster.sql;

import io.akkord.api.SettingsException;
import io.akkord.api.internal.EncodedText;
import io.akkord.api.internal.os.StandardDevices;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.table.internal.source.sql.SqlScript;
import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "sql",
        resourceBundle = "io.akkord.cluster.sql.options",
        description = {
            "Runs SQL on files.",
            "For example, run: akkord sql \"select city, sum(price) from 'sales/*.csv' group by city\"",
            "Without an SQL argument or --file, the command reads statements from standard input, or opens an"
                    + " interactive prompt on a terminal."
        })
final class SqlCommand implements Callable<Integer> {

    private final CommandContext context;

    @Mixin
    private final ClusterOptions cluster = new ClusterOptions();

    @Mixin
    private final ResultOptions results = new ResultOptions();

    @Parameters(
            arity = "0..1",
            paramLabel = "SQL",
            description = "Runs this query, or several statements separated by semicolons.")
    private @Nullable String sql;

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Runs the SQL statements in this file.")
    private @Nullable Path file;

    @Option(
            names = "--value",
            paramLabel = "TEXT",
            description = "Binds a value to the placeholder {0}. Repeat the option for {1}, {2} and so on. Values are"
                    + " never interpreted as SQL.")
    private List<String> values = new ArrayList<>();

    SqlCommand(CommandContext context) {
        this.context = context;
    }

    @Override
    public Integer call() throws IOException {
        ResultWriter writer = results.writer(context.terminal(), cluster.json());
        if (sql == null && file == null && StandardDevices.isInputATerminal()) {
            results.requireNoFile();
            return run(writer, interpreter -> Prompt.open(interpreter, context.terminal()));
        }
        List<String> statements = results.applyTo(statements(script()));
        return run(writer, interpreter -> statements.forEach(interpreter::run));
    }

    private int run(ResultWriter writer, Consumer<Interpreter> work) throws IOException {
        return CommandSession.runQueries(cluster, context.connector(), session -> {
            try (Interpreter interpreter = new Interpreter(session, values, writer)) {
                work.accept(interpreter);
            }
        });
    }

    private List<String> statements(String script) {
        List<String> statements = SqlScript.statements(script);
        if (statements.isEmpty()) {
            throw new SettingsException("there is no statement; pass one, as in: akkord sql \"from 'sales.csv'\"");
        }
        List<Integer> used = SqlScript.placeholders(script);
        Interpreter.requireValues(used, values);
        for (int i = 0; i < values.size(); i++) {
            if (!used.contains(i)) {
                throw new SettingsException(
                        "--value " + values.get(i) + " is not used; write {" + i + "}, without quotes around it");
            }
        }
        return statements;
    }

    private String script() throws IOException {
        if (sql != null && file != null) {
            throw new SettingsException("a SQL argument cannot be combined with --file " + file + "; use one of them");
        } else if (sql != null) {
            return sql;
        } else if (file == null || file.toString().equals("-")) {
            return decoded(System.in.readAllBytes(), "standard input");
        } else if (Files.isDirectory(file) || !Files.isReadable(file)) {
            throw new SettingsException("--file " + file + " cannot be read; specify a readable SQL file");
        }
        return decoded(Files.readAllBytes(file), file.toString());
    }

    private static String decoded(byte[] script, String source) {
        try {
            return EncodedText.decode(script);
        } catch (CharConversionException e) {
            throw new SettingsException(source + " " + e.getMessage() + "; save it as UTF-8");
        }
    }
}
