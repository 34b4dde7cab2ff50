package io.akkord.cluster.sql;

import io.akkord.api.internal.os.StandardDevices;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.storage.Storage;
import io.akkord.table.Table;
import io.akkord.table.TableWriter;
import io.akkord.table.internal.query.Notices;
import io.akkord.table.internal.value.Printable;
import io.akkord.table.schema.OutputFormat;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.OutputStream;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Writes rows to standard output or a file, and remarks to standard error.
 *
 * @param format of standard output; none for a table of at most so many rows
 */
public record ResultWriter(Terminal terminal, Optional<OutputFormat> format, int rows, boolean overwrites) {

    public void print(Table table) throws IOException {
        if (format.isEmpty()) {
            terminal.data(table.toText(rows));
            return;
        }
        OutputStream data = terminal.dataStream();
        try (OutputStream out = StandardDevices.isOutputATerminal() ? new PrintableStream(data) : data) {
            table.write().to(format.get(), out);
        }
    }

    void print(String text) {
        terminal.data(Printable.lines(text.stripTrailing()));
    }

    public void write(Table table, String file) throws IOException {
        write(table.write(), file);
    }

    /** Refuses a file that exists, unless it is to be replaced. */
    public void requireWritable(String file) throws IOException {
        if (!overwrites && Storage.unguarded().find(file).isPresent()) {
            throw new TableException(file + " exists; choose another name, or pass --overwrite");
        }
    }

    void write(TableWriter table, String file) throws IOException {
        requireWritable(file);
        long written = (overwrites ? table.overwrite() : table).file(file);
        remark(String.format(Locale.ROOT, "wrote %,d %s to %s", written, written == 1 ? "row" : "rows", file));
    }

    void remark(String line) {
        terminal.say(Printable.line(line));
    }

    /** Tells each guess about files once, and warnings each time. */
    public Consumer<String> guesses() {
        Set<String> told = new HashSet<>();
        return new Notices.SplitListener(
                guess -> {
                    if (told.add(guess)) {
                        remark("guessed: " + guess);
                    }
                },
                this::remark);
    }

    /** With a message that a terminal can show, whatever data it cites. */
    public static TableException printable(Exception failed) {
        String message = String.valueOf(failed.getMessage());
        String printable = Printable.lines(message);
        return printable.equals(message) ? new TableException(message, failed) : new TableException(printable);
    }
}
