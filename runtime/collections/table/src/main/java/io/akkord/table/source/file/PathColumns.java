package io.akkord.table.source.file;

import io.akkord.storage.StoredFile;
import io.akkord.table.engine.Partition;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import io.akkord.table.source.GivenOptions;
import io.akkord.table.source.TableFacts;
import io.akkord.table.source.TableSource;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns whose values stand in the paths of the files: folders named {@code key=value}, and the name of the file. */
public final class PathColumns {
    private static final String FILENAME = "filename";
    private static final Set<String> NULLS = Set.of("__HIVE_DEFAULT_PARTITION__", "NULL");
    private static final Pattern WHOLE = Pattern.compile("0|-?[1-9]\\d{0,17}|0\\d");
    private static final Pattern NOT_AN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    private final Map<StoredFile, Map<String, Optional<String>>> values = new HashMap<>();
    private final List<Column> columns = new ArrayList<>();
    private final List<TableFacts.Statistics> statistics = new ArrayList<>();

    /** @param inFiles columns that the files have themselves; a folder of such a name adds nothing */
    public PathColumns(FileSet set, GivenOptions additional, List<StoredFile> files, List<Column> inFiles) {
        Set<String> taken =
                inFiles.stream().map(column -> ColumnNames.key(column.name())).collect(Collectors.toSet());
        Set<String> names = new LinkedHashSet<>();
        for (StoredFile file : files) {
            Map<String, Optional<String>> own = set.hivePartitioning() ? folders(set, file) : new HashMap<>();
            if (set.filename()
                    && (own.put(FILENAME, Optional.of(FileSet.shown(file))) != null || taken.contains(FILENAME))) {
                throw new TableException(FileSet.shown(file) + " has a column filename already; leave out that option");
            }
            if (!values.isEmpty() && !set.unionByName() && !names.equals(own.keySet())) {
                throw new TableException(
                        "%s lies in folders for %s, but %s for %s; set hive_partitioning = false or union_by_name = true"
                                .formatted(FileSet.shown(files.get(0)), names, FileSet.shown(file), own.keySet()));
            }
            names.addAll(own.keySet());
            values.put(file, own);
        }
        names.stream().filter(name -> taken.add(ColumnNames.key(name))).forEach(this::add);
    }

    public Piece piece(StoredFile file, long from, long to) {
        Map<String, Optional<String>> own = values.getOrDefault(file, Map.of());
        return new Piece(
                file,
                from,
                to,
                columns.stream()
                        .map(column -> own.getOrDefault(column.name(), Optional.empty()))
                        .toList());
    }

    /** @param own the facts of the files' own columns, after which these stand */
    public TableSource.Listing listing(TableFacts own, List<Partition> partitions) {
        TableFacts all = new TableFacts(
                own.label(),
                Stream.concat(own.columns().stream(), columns.stream()).toList(),
                own.rows(),
                Stream.concat(own.statistics().stream(), statistics.stream()).toList(),
                own.isCheapToRead(),
                own.guesses());
        return new TableSource.Listing(all, partitions, columns.size());
    }

    private void add(String name) {
        Set<String> distinct = values.values().stream()
                .flatMap(own -> own.getOrDefault(name, Optional.empty()).stream())
                .collect(Collectors.toSet());
        columns.add(new Column(name, typeOf(distinct)));
        statistics.add(new TableFacts.Statistics(Math.max(1, distinct.size()), Long.BYTES));
    }

    /** Months and days such as 07 are numbers, unless there is a 7 as well. */
    private static String typeOf(Set<String> values) {
        if (values.isEmpty()) {
            return "VARCHAR";
        }
        if (values.stream().allMatch(WHOLE.asMatchPredicate())
                && values.stream().map(Long::valueOf).distinct().count() == values.size()) {
            return "BIGINT";
        }
        return values.stream().allMatch(PathColumns::isDate) ? "DATE" : "VARCHAR";
    }

    private static boolean isDate(String value) {
        try {
            return LocalDate.parse(value).getYear() > 0;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /** Folders that all patterns spell alike say where the table is, not what is in it. */
    private static Map<String, Optional<String>> folders(FileSet set, StoredFile file) {
        String path = FileSet.shown(file);
        Map<String, Optional<String>> keys = new LinkedHashMap<>();
        for (int from = 0, to = path.indexOf('/'); to >= 0; from = to + 1, to = path.indexOf('/', from)) {
            String[] pair = path.substring(from, to).split("=", 2);
            String folder = path.substring(0, to + 1);
            if (pair.length == 2
                    && !pair[0].isEmpty()
                    && !set.patterns().stream().allMatch(pattern -> (pattern + "/").startsWith(folder))) {
                keys.put(decoded(pair[0]), NULLS.contains(pair[1]) ? Optional.empty() : Optional.of(decoded(pair[1])));
            }
        }
        return keys;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(
                NOT_AN_ESCAPE.matcher(text).replaceAll("%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
