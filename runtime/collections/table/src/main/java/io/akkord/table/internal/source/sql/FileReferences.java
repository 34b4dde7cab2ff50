package io.akkord.table.internal.source.sql;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.api.Task;
import io.akkord.storage.Storage;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.DeepStack;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.Collection;
import java.util.List;

/**
 * A user's query in which the names of tables stand for its files.
 *
 * @param sql one query, without a semicolon
 */
public record FileReferences(String sql, List<Named> tables) {
    /** @param name as it is in the query, without quotes */
    public record Named(String name, TableSource source) {}

    /** The task of {@link #resolveUnder}, with the working directory of this process. */
    public static Task<FileReferences> in(
            String sql, Collection<String> knownTables, List<String> virtualColumns, List<Binding> settings) {
        return Task.call(
                FileReferences::resolveUnder,
                sql,
                Storage.absolute("."),
                knownTables.stream().sorted().toList(),
                List.copyOf(virtualColumns),
                List.copyOf(settings));
    }

    /**
     * @param directory where relative paths begin
     * @param knownTables names that are no files, whatever they look like
     * @param virtualColumns those of {@link VirtualColumns} that the files do not have themselves
     * @param settings the time zone and the macros, for expressions in the names of files
     * @throws TableException unless the text is one query, with options that are known
     */
    public static FileReferences resolveUnder(
            String sql, String directory, List<String> knownTables, List<String> virtualColumns, List<Binding> settings)
            throws IOException, SQLException {
        SqlText text = new SqlText(sql);

        FileFinder finder = new FileFinder(text, directory, virtualColumns, settings);
        return DeepStack.call(() -> {
            finder.visit(parse(text), knownTables);
            return new FileReferences(text.toString(), finder.tables());
        });
    }

    private static JsonNode parse(SqlText text) throws IOException, SQLException {
        JsonNode tree;
        try (Workspace workspace = Workspace.open()) {
            tree = FileFinder.JSON.readTree(workspace.text("SELECT json_serialize_sql(?::VARCHAR)", text.toString()));
        }
        if (tree.path("error_message").asText().startsWith("Max expression depth")) {
            throw new TableException(DeepStack.TOO_DEEP);
        }
        if (tree.path("error_type").asText().equals("parser")) {
            throw new TableException(
                    "The query cannot be read: " + tree.path("error_message").asText()
                            + (tree.has("position")
                                    ? ", at character " + (tree.path("position").asInt() + 1)
                                    : ""));
        }
        if (tree.path("error").asBoolean() && text.hasWord("pivot")) {
            throw new TableException(
                    "This PIVOT must list its values, as in ON year IN (2024, 2025); they are found only in queries, not in macros");
        }
        if (tree.path("statements").size() != 1) {
            throw FileFinder.noQuery();
        }
        return tree;
    }
}
