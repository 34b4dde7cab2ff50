package io.akkord.table.internal.source.csv;

import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.cell.CellType;
import io.akkord.table.internal.source.cell.Typing;
import io.akkord.table.internal.source.file.ColumnNames;
import java.io.IOException;
import java.sql.SQLException;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Further options for the names and types of columns, which only the sampler needs.
 *
 * @param candidates the types that may be guessed, the preferred one first
 * @param typesFromLeft given by position
 */
record ColumnOptions(boolean normalizesNames, List<CellType> candidates, List<CellType> typesFromLeft) {
    static ColumnOptions of(GivenOptions options) {
        List<String> candidates = options.list("auto_type_candidates");
        return new ColumnOptions(
                options.flag("normalize_names").orElse(false),
                candidates.isEmpty()
                        ? Typing.ALL
                        : candidates.stream()
                                .filter(type -> !type.matches("(?i)(SQL)?NULL"))
                                .map(CellType::of)
                                .filter(type -> type.kind() != CellType.Kind.TEXT)
                                .sorted(Comparator.comparing(CellType::isNumber)
                                        .thenComparing(CellType::kind)
                                        .thenComparingInt(CellType::precision))
                                .toList(),
                options.list("types_by_position").stream().map(CellType::of).toList());
    }

    /** Whether an option means this column, by its name in the file or in the table. */
    boolean means(String given, String name) {
        return given.equalsIgnoreCase(name)
                || (normalizesNames
                        && (given.equalsIgnoreCase(normalized(name))
                                || given.equalsIgnoreCase("_" + normalized(name))));
    }

    /** The names of the table's columns. Normalized ones need no quotes in SQL. */
    List<String> inTable(List<String> names) throws IOException, SQLException {
        if (!normalizesNames) {
            return names;
        }
        try (Workspace workspace = Workspace.open()) {
            Set<String> keywords =
                    Set.copyOf(workspace.query("SELECT keyword_name FROM duckdb_keywords()", row -> row.getString(1)));
            return ColumnNames.unique(names.stream()
                    .map(ColumnOptions::normalized)
                    .map(name -> name.matches("|\\d.*") || keywords.contains(name) ? "_" + name : name)
                    .toList());
        }
    }

    private static String normalized(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKD)
                .replaceAll("[^\\w\\s]", "")
                .strip()
                .replaceAll("\\s+", "_")
                .toLowerCase(Locale.ROOT);
    }
}
