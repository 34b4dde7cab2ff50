package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.TaskFailedException;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.format.JsonOptions;
import io.akkord.table.internal.source.csv.CsvSource;
import io.akkord.table.internal.source.json.JsonSource;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;

/** A folder for the files of one table. */
abstract class WithFiles {
    static final CsvOptions CSV = CsvOptions.DEFAULT;
    static final JsonOptions JSON = JsonOptions.DEFAULT;

    @TempDir
    Path folder;

    Path write(String name, String text) throws IOException {
        return write(name, text.getBytes(StandardCharsets.UTF_8));
    }

    Path write(String name, byte[] bytes) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.write(file, bytes);
    }

    /** Of all files in the folder. */
    TableSource csv(CsvOptions options) {
        return CsvSource.of(List.of(folder.toString()), options);
    }

    TableSource csv(String text, CsvOptions options) throws IOException {
        write("a.csv", text);
        return csv(options);
    }

    TableSource csv(String text) throws IOException {
        return csv(text, CSV);
    }

    TableSource json(String text, JsonOptions options) throws IOException {
        write("a.json", text);
        return JsonSource.of(List.of(folder.toString()), options);
    }

    TableSource json(String text) throws IOException {
        return json(text, JSON);
    }

    static void assertRead(TableSource source, String columns, String... rows) throws Exception {
        TableSource.Listing listing = Sources.list(source, Sources.WHOLE);
        assertThat(listing.facts().columns()).hasToString("[" + columns + "]");
        assertThat(Sources.rows(listing)).containsExactly(rows);
    }

    static void assertGuessed(TableSource source, String... words) {
        assertThat(Sources.facts(source).guesses())
                .anySatisfy(guess -> assertThat(guess).contains(words));
    }

    static void assertRefused(TableSource source, String... words) {
        assertRefused(source, Sources.WHOLE, words);
    }

    /** In one short line. */
    static void assertRefused(TableSource source, long partitionBytes, String... words) {
        assertThatThrownBy(() -> Sources.rows(Sources.list(source, partitionBytes)))
                .satisfies(thrown -> assertThat(thrown instanceof TaskFailedException ? thrown.getCause() : thrown)
                        .isInstanceOf(TableException.class)
                        .hasMessageContainingAll(words)
                        .hasMessageMatching(".{1,600}"));
    }
}
