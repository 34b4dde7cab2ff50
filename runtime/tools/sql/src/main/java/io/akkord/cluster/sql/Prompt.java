package io.akkord.cluster.sql;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.os.OperatingSystem;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.cluster.cli.output.OutputLostException;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.statement.SqlSession;
import java.io.IOError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jline.reader.EOFError;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.ParsedLine;
import org.jline.reader.Parser.ParseContext;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.DefaultParser;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.TerminalBuilder;
import org.jspecify.annotations.Nullable;

/** Reads statements from a person, with line editing and history. Ctrl-C drops what is typed, or cancels what runs. */
final class Prompt {

    private static final String GREETING =
            "End a statement with a semicolon. Type help to list the statements, or press Ctrl-D to exit.";
    private static final Set<String> HELP = Set.of("help", ".help", "\\?");
    private static final Set<String> EXIT = Set.of("exit", "quit", ".exit", ".quit", "\\q");

    private final Interpreter interpreter;
    private final Terminal terminal;
    private final LineReader reader;

    /** The thread of the statement that runs. */
    private @Nullable Thread running;

    private volatile boolean isCancelled;

    Prompt(Interpreter interpreter, Terminal terminal, org.jline.terminal.Terminal keyboard, Path history) {
        this.interpreter = interpreter;
        this.terminal = terminal;
        LineReaderBuilder builder = LineReaderBuilder.builder()
                .terminal(keyboard)
                .appName("akkord-sql")
                .parser(Prompt::parse)
                .variable(LineReader.SECONDARY_PROMPT_PATTERN, "  -> ")
                // Else ! and \ would mean what they do in a shell.
                .option(LineReader.Option.DISABLE_EVENT_EXPANSION, true)
                .option(LineReader.Option.INSERT_TAB, true)
                .variable(LineReader.DISABLE_COMPLETION, true);
        privateFile(history).ifPresent(file -> builder.variable(LineReader.HISTORY_FILE, file));
        this.reader = builder.build();
        keyboard.handle(Signal.INT, signal -> cancel());
    }

    /** On the terminal of this process, until its user leaves. */
    static void open(Interpreter interpreter, Terminal terminal) {
        try (org.jline.terminal.Terminal keyboard = TerminalBuilder.builder()
                .system(true)
                .systemOutput(TerminalBuilder.SystemOutput.SysErrOrSysOut)
                .dumb(true)
                .build()) {
            Path history = OperatingSystem.home()
                    .map(home -> home.resolve(".config/akkord"))
                    .orElse(Path.of(".akkord"))
                    .resolve("sql-history");
            new Prompt(interpreter, terminal, keyboard, history).run();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void run() {
        terminal.say(GREETING);
        for (String text = read(); !EXIT.contains(word(text)); text = read()) {
            if (HELP.contains(word(text))) {
                terminal.say(SqlSession.STATEMENTS);
            } else {
                run(text);
            }
        }
    }

    private String read() {
        try {
            return reader.readLine("sql> ");
        } catch (UserInterruptException dropped) {
            return "";
        } catch (EndOfFileException | IOError gone) {
            return "exit";
        }
    }

    private void run(String script) {
        begin();
        try {
            SqlScript.statements(script).forEach(interpreter::run);
        } catch (OutputLostException lost) {
            throw lost;
        } catch (AkkordException failed) {
            if (isCancelled) {
                terminal.say("cancelled");
            } else if (Thread.currentThread().isInterrupted()) {
                throw failed;
            } else {
                terminal.error(String.valueOf(failed.getMessage()));
            }
        } finally {
            end();
        }
    }

    private synchronized void begin() {
        running = Thread.currentThread();
        isCancelled = false;
    }

    private synchronized void cancel() {
        if (running != null) {
            isCancelled = true;
            running.interrupt();
        }
    }

    private synchronized void end() {
        running = null;
        if (isCancelled) {
            Thread.interrupted();
        }
    }

    /** Has the reader go on with the next line until the last statement has its semicolon. */
    private static ParsedLine parse(String text, int cursor, ParseContext context) {
        if (!SqlScript.isComplete(text) && !HELP.contains(word(text)) && !EXIT.contains(word(text))) {
            throw new EOFError(-1, -1, "the statement has no semicolon");
        }
        return new DefaultParser().parse(text, cursor, context);
    }

    private static String word(String text) {
        return text.strip().replaceFirst("\\s*;$", "").toLowerCase(Locale.ROOT);
    }

    /** Queries may hold what others are not to read. Where there can be no such file, the history ends with the prompt. */
    private static Optional<Path> privateFile(Path file) {
        try {
            if (!Files.exists(file)) {
                OwnerOnly.directory(Objects.requireNonNull(file.getParent()));
                OwnerOnly.write(file, "");
            }
            return Optional.of(file).filter(Files::isWritable);
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
