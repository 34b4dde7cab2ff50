package io.akkord.bag.internal.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.akkord.api.internal.UnicodeText;
import io.akkord.bag.internal.flow.Ending;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import io.akkord.formats.json.JsonText;
import io.akkord.storage.Compression;
import io.akkord.storage.internal.OutputFolder;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.CharacterCodingException;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes a partition as one file of the {@link OutputFolder} that is broadcast. The names sort as the partitions do. */
public record LineWriter<T>(Syntax syntax, Compression compression, int firstPartition, int partitions)
        implements Ending<T, List<OutputFolder.Part>> {
    private static final int LEAST_DIGITS = 5;

    public enum Syntax {
        TEXT,
        JSON
    }

    @Override
    public List<OutputFolder.Part> finish(Iterator<T> records, StageScope scope) throws IOException {
        String name = nameOf(firstPartition + scope.partition());
        Iterator<String> lines = syntax == Syntax.TEXT
                ? Feed.map(records, LineWriter::textOf)
                : Feed.map(records, JsonText.newWriter()::writeValueAsString);
        return List.of(scope.broadcast(OutputFolder.class).write(name, file -> {
            try (Writer out =
                    new BufferedWriter(new OutputStreamWriter(compression.compress(file), UTF_8.newEncoder()))) {
                while (lines.hasNext()) {
                    out.append(lines.next()).append('\n');
                }
            } catch (CharacterCodingException e) {
                throw new IOException(
                        "a record of " + name + " has half of a surrogate pair, which UTF-8 cannot hold; split strings"
                                + " only between code points",
                        e);
            }
        }));
    }

    private String nameOf(int partition) {
        String number = Integer.toString(partition);
        int digits = Math.max(LEAST_DIGITS, Integer.toString(partitions).length());
        return "part-" + "0".repeat(digits - number.length()) + number + (syntax == Syntax.TEXT ? ".txt" : ".jsonl")
                + compression.ending();
    }

    private static String textOf(@Nullable Object record) {
        if (record == null || record.getClass().isArray()) {
            throw new IllegalArgumentException("a record is " + (record == null ? "null" : "an array")
                    + " and has no text; map it to a string, or write JSON Lines");
        }
        String text = record.toString();
        if (text.indexOf('\n') >= 0 || text.indexOf('\r') >= 0) {
            throw new IllegalArgumentException(
                    "the record that begins with \"%s\" contains a line break, and would be read as several records; replace the line break, or write JSON Lines"
                            .formatted(UnicodeText.truncate(
                                    text.lines().findFirst().orElse(""), 60)));
        }
        return text;
    }
}
