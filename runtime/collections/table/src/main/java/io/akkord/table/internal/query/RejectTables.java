package io.akkord.table.internal.query;

import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.table.internal.source.TableSource;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.text.SkipSettings;
import io.akkord.table.internal.source.text.SkippingPartition.Tally;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Counts the rows that the sources of queries skip, and remembers the latest count of each source. A graph of its own
 * does the counting, so the result does not depend on what a query reads or on how often its tasks run. For any thread.
 */
public final class RejectTables {
    private static final int REMEMBERED_SOURCES = 100;

    private record Key(String table, String source) {}

    private final Map<Key, SkippedRows> latest = new LinkedHashMap<>();

    /** The graphs of a named runner are named too, so that a resumed action does not count again. */
    List<SkippedRows> count(Runner runner, Query query) {
        // The calls of a task must not depend on what its process has counted before.
        boolean mayReuse = runner.name().isEmpty() && !Recorded.recordsCollections();
        List<SkippedRows> all = new ArrayList<>();
        for (SourceUse source : query.sources()) {
            if (!SkippedRows.partitionsOf(source.listing()).isEmpty()) {
                TableSource.Listing listing = source.mayLeaveOutFiles()
                        ? runner.session().compute(Task.call(SourceUse::wantedFiles, source))
                        : source.listing();
                SkippedRows skipped = remembered().stream()
                        .filter(known -> mayReuse && known.isOf(listing))
                        .findFirst()
                        .orElseGet(() -> count(runner, listing));
                remember(
                        new Key(
                                skipped.settings().errorsTable(),
                                listing.facts().label()),
                        skipped);
                all.add(skipped);
            }
        }
        return all;
    }

    private SkippedRows count(Runner runner, TableSource.Listing listing) {
        Task<List<List<Tally>>> counting = SkippedRows.counting(listing);
        // A hash is the same in each run of a program, and differs when a closed cache's name is used for other files.
        long scan = Integer.toUnsignedLong(listing.toString().hashCode());
        return new SkippedRows(scan, listing, runner.step("rejects-" + scan).await(counting));
    }

    /** The tables of rejects and of their files, by those of their names that are wanted. */
    public Map<String, Relation> tables(Predicate<String> wanted) {
        Map<String, Relation> tables = new HashMap<>();
        byName(SkipSettings::errorsTable, wanted).forEach((name, all) -> tables.put(name, SkippedRows.errorsOf(all)));
        byName(SkipSettings::scansTable, wanted).forEach((name, all) -> tables.put(name, SkippedRows.filesOf(all)));
        return tables;
    }

    private Map<String, List<SkippedRows>> byName(Function<SkipSettings, String> name, Predicate<String> wanted) {
        return remembered().stream()
                .filter(scan -> wanted.test(name.apply(scan.settings())))
                .collect(Collectors.groupingBy(scan -> ColumnNames.key(name.apply(scan.settings()))));
    }

    private synchronized List<SkippedRows> remembered() {
        return List.copyOf(latest.values());
    }

    private synchronized void remember(Key key, SkippedRows skipped) {
        latest.remove(key);
        latest.put(key, skipped);
        if (latest.size() > REMEMBERED_SOURCES) {
            latest.remove(latest.keySet().iterator().next());
        }
    }
}
