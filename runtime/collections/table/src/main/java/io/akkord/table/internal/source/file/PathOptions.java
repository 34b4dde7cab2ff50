package io.akkord.table.internal.source.file;

import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The options for {@link PathColumns} beyond those that a {@link FileSet} holds.
 *
 * @param includesSpelled whether a folder that all patterns spell out is a column too
 * @param filename the name of the column with the file's name, if there is to be one
 */
record PathOptions(List<Column> types, boolean autocasts, boolean includesSpelled, Optional<String> filename) {
    static final String FILENAME = "filename";
    static final String PARTITIONING = "hive_partitioning";

    private static final String TYPES = "hive_types";
    private static final String AUTOCAST = "hive_types_autocast";

    static PathOptions of(GivenOptions options) {
        List<String> pairs = options.list(TYPES);
        if (pairs.size() % 2 != 0) {
            throw GivenOptions.wrong(TYPES, pairs.toString(), "like {'zip': 'VARCHAR'}");
        }
        List<Column> types = IntStream.range(0, pairs.size() / 2)
                .mapToObj(i -> new Column(
                        pairs.get(2 * i),
                        KeyType.asSql(pairs.get(2 * i + 1))
                                .orElseThrow(() -> GivenOptions.wrong(
                                        TYPES, pairs.get(2 * i + 1), "a type such as VARCHAR or DECIMAL(9,2)"))))
                .toList();
        boolean includesSpelled = options.flag(PARTITIONING).orElse(!types.isEmpty());
        if (!types.isEmpty() && !includesSpelled) {
            throw new TableException("hive_types cannot be combined with hive_partitioning = false; leave out one");
        }
        Optional<String> filename = options.text(FILENAME)
                .filter(given -> !given.matches("(?i)false|0"))
                .map(given -> given.matches("(?i)true|1") ? FILENAME : given);
        return new PathOptions(types, options.flag(AUTOCAST).orElse(true), includesSpelled, filename);
    }

    Optional<String> typeOf(String key) {
        return types.stream()
                .filter(given -> given.name().equalsIgnoreCase(key))
                .map(Column::type)
                .findFirst();
    }
}
