package io.akkord.table.internal.source.file;

import io.akkord.storage.StoredFile;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.source.GivenOptions;
import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.schema.Column;
import io.akkord.table.schema.TableException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The columns whose values stand in the paths of the files: folders named {@code key=value}, and the name of the file. */
public final class PathColumns {
    private static final Set<String> NULLS = Set.of("__HIVE_DEFAULT_PARTITION__", "NULL");
    private static final Pattern NOT_AN_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

    private final Map<StoredFile, Map<String, Optional<String>>> values = new HashMap<>();
    private final List<Column> columns = new ArrayList<>();
    private final List<TableFacts.Statistics> statistics = new ArrayList<>();
    private final Map<String, Set<String>> recorded = new HashMap<>();
    private final List<String> guesses = new ArrayList<>();
    private final PathOptions options;

    /** @param inFiles columns that the files have themselves; a folder of such a name adds nothing */
    public PathColumns(FileSet set, GivenOptions chosen, ListedFiles listed, List<Column> inFiles) {
        List<StoredFile> files = listed.files();
        guesses.addAll(listed.guesses());
        this.options = PathOptions.of(chosen);
        String filename = options.filename().orElse(PathOptions.FILENAME);
        Set<String> taken =
                inFiles.stream().map(column -> ColumnNames.key(column.name())).collect(Collectors.toSet());
        Set<String> names = new LinkedHashSet<>();
        for (StoredFile file : files) {
            Map<String, Optional<String>> own = set.hivePartitioning() ? folders(set, file) : new HashMap<>();
            if (set.filename()) {
                if (taken.contains(ColumnNames.key(filename))
                        || own.keySet().stream().anyMatch(filename::equalsIgnoreCase)) {
                    throw new TableException(FileSet.shown(file) + " has a column " + filename
                            + " already; choose another name, as in filename = 'source_file'");
                }
                own.put(filename, Optional.of(FileSet.shown(file)));
            }
            if (!values.isEmpty() && !set.unionByName() && !names.equals(own.keySet())) {
                throw new TableException(
                        "%s has the partition keys %s, but %s has %s; set hive_partitioning = false or union_by_name = true"
                                .formatted(FileSet.shown(files.get(0)), names, FileSet.shown(file), own.keySet()));
            }
            names.addAll(own.keySet());
            values.put(file, own);
        }
        for (Column given : options.types()) {
            if (taken.contains(ColumnNames.key(given.name()))) {
                guesses.add("hive_types is not applied to " + ColumnNames.quoted(given.name())
                        + ", because the files have that column themselves; cast it in the query");
            } else if (names.stream().noneMatch(given.name()::equalsIgnoreCase)) {
                throw new TableException("hive_types names %s, but the partition keys of %s are %s"
                        .formatted(ColumnNames.quoted(given.name()), set.label(), names));
            }
        }
        names.stream().filter(name -> taken.add(ColumnNames.key(name))).forEach(this::add);
    }

    public List<Column> columns() {
        return List.copyOf(columns);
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
                Stream.concat(own.guesses().stream(), guesses.stream()).toList());
        return new TableSource.Listing(all, partitions, columns.size());
    }

    private void add(String name) {
        Set<String> distinct = values.values().stream()
                .flatMap(own -> own.getOrDefault(name, Optional.empty()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
        KeyType type = options.typeOf(name)
                .or(() -> options.autocasts() ? Optional.empty() : Optional.of(KeyType.TEXT))
                .map(given -> KeyType.given(name, given, distinct))
                .orElseGet(() -> KeyType.of(name, recorded.getOrDefault(name, Set.of()), distinct));
        if (!Set.of(KeyType.TEXT, "BLOB").contains(type.name())) {
            values.values().forEach(own -> own.replace(name, Optional.of(""), Optional.empty()));
        }
        type.guess().ifPresent(guesses::add);
        columns.add(new Column(name, type.name()));
        statistics.add(new TableFacts.Statistics(Math.max(1, distinct.size()), Long.BYTES));
    }

    /** Folders that all patterns spell alike say where the table is, not what is in it, unless an option asks for them. */
    private Map<String, Optional<String>> folders(FileSet set, StoredFile file) {
        String path = FileSet.shown(file);
        Map<String, Optional<String>> keys = new LinkedHashMap<>();
        List<String> all = new ArrayList<>();
        for (int from = 0, to = path.indexOf('/'); to >= 0; from = to + 1, to = path.indexOf('/', from)) {
            String[] pair = path.substring(from, to).split("=", 2);
            String folder = path.substring(0, to + 1);
            if (pair.length < 2 || pair[0].isEmpty()) {
                continue;
            }
            all.add(decoded(pair[0]));
            if (options.includesSpelled()
                    || !set.patterns().stream().allMatch(pattern -> (pattern + "/").startsWith(folder))) {
                keys.put(decoded(pair[0]), NULLS.contains(pair[1]) ? Optional.empty() : Optional.of(decoded(pair[1])));
            }
        }
        RecordedKeyTypes.of(path.substring(path.lastIndexOf('/') + 1), all)
                .forEach((key, type) ->
                        recorded.computeIfAbsent(key, _ -> new HashSet<>()).add(type));
        return keys;
    }

    private static String decoded(String text) {
        return URLDecoder.decode(
                NOT_AN_ESCAPE.matcher(text).replaceAll("%25").replace("+", "%2B"), StandardCharsets.UTF_8);
    }
}
