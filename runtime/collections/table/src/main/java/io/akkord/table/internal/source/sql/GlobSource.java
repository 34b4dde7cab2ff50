package io.akkord.table.internal.source.sql;

import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.source.FileSource;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.file.FileSet;
import io.akkord.table.internal.value.GivenRows;
import io.akkord.table.schema.Column;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;

/** The table of {@code glob}: a row for each file that a pattern matches. Unlike for reading, a folder does not stand for its files. */
public record GlobSource(List<String> patterns) implements FileSource {

    private static final List<Column> COLUMNS = List.of(new Column("file", "VARCHAR"));

    private record Match(String file) {}

    @Override
    public Listing listNow(long partitionBytes) throws IOException {
        List<Match> matches = new ArrayList<>();
        for (String pattern : patterns) {
            files(pattern).stream()
                    .filter(file -> pattern.contains("**")
                            || pattern.matches("(?s).*\\{[^}]*/.*")
                            || depth(file.url()) <= depth(pattern))
                    .forEach(file -> matches.add(new Match(FileSet.shown(file))));
        }
        return new Listing(
                new TableFacts("glob", COLUMNS, matches.size(), List.of(), true, List.of()),
                List.copyOf(GivenRows.of(matches, COLUMNS, partitionBytes)),
                0);
    }

    /** A star at the start of the last name matches hidden files too, as in DuckDB. */
    private static List<StoredFile> files(String pattern) throws IOException {
        try {
            return Storage.guarded()
                    .list(pattern.replaceFirst("/\\*\\*$", "/**/*").replaceFirst("/(\\*(?!\\*)[^/]*)$", "/{,_,.}$1"));
        } catch (NoSuchFileException none) {
            return List.of();
        }
    }

    private static long depth(String url) {
        return url.chars().filter(character -> character == '/').count();
    }
}
