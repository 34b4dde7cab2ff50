package io.akkord.table.internal.job;

import io.akkord.api.StableHash;
import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.Redaction;
import io.akkord.storage.StoredFile;
import io.akkord.table.internal.lake.LakeTableSource;
import io.akkord.table.internal.query.ListedValues;
import io.akkord.table.internal.query.Query;
import io.akkord.table.internal.query.Runner;
import io.akkord.table.internal.query.SourceUse;
import io.akkord.table.internal.source.TableSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether the sources of a recorded plan have changed, by planning the same query again. The version of a source is a
 * hash of the files that the query reads, or of the version of a Delta Lake or Iceberg table.
 */
final class Inputs {
    /** The version of a source that has nothing but the job's own output. */
    private static final String OWN = "own";

    private final Runner runner;
    private final Predicate<String> isOwn;
    private final Supplier<Query> fresh;
    private @Nullable Query plan;

    Inputs(Runner runner, Predicate<String> isOwn, Supplier<Query> fresh) {
        this.isOwn = isOwn;
        this.runner = runner;
        this.fresh = fresh;
    }

    /** Notes the versions at the time of the plan, because a small note outlives the pruning of the plan. */
    void setPlan(Query plan) {
        this.plan = plan;
        if (!plan.sources().isEmpty() && graphs().state(note()) == NamedGraphs.State.ABSENT) {
            graphs().note(note(), String.join(" ", versions(plan)));
        }
    }

    private NamedGraphs graphs() {
        return new NamedGraphs(runner.session());
    }

    private String note() {
        return runner.step("inputs").name().orElseThrow();
    }

    /** Says which sources have changed. Fails if the query cannot be planned any more. */
    List<String> changes() {
        List<String> before =
                plan == null ? List.of(graphs().note(note()).orElse(OWN).split(" ")) : versions(plan);
        if (before.stream().allMatch(OWN::equals)) {
            return List.of();
        }
        Query now = fresh.get();
        List<String> after = versions(now);
        return IntStream.range(0, after.size())
                .filter(i -> i >= before.size() || !after.get(i).equals(before.get(i)))
                .mapToObj(i -> "its input "
                        + now.sources().get(i).listing().facts().label() + " has changed" + firstDifference(now, i))
                .toList();
    }

    private String firstDifference(Query now, int source) {
        if (plan == null || source >= plan.sources().size()) {
            return "";
        }
        Map<String, StoredFile> before = files(plan, source);
        Map<String, StoredFile> after = files(now, source);
        return Stream.concat(before.keySet().stream(), after.keySet().stream())
                .filter(url -> !isOwn.test(url) && !Objects.equals(before.get(url), after.get(url)))
                .findFirst()
                .map(url -> " (" + Redaction.message(url)
                        + (!before.containsKey(url) ? " is new" : after.containsKey(url) ? " differs" : " is gone")
                        + ")")
                .orElse("");
    }

    private static Map<String, StoredFile> files(Query query, int source) {
        Map<String, StoredFile> files = new TreeMap<>();
        ListedValues.of(query.sources().get(source).listing()).files().forEach(file -> files.put(file.url(), file));
        return files;
    }

    /** Returns the labels of the sources that have no version. */
    List<String> databases() {
        if (plan != null) {
            return plan.databases();
        }
        return Recorded.patched("the databases of pruned plans") ? fresh.get().databases() : List.of();
    }

    private List<String> versions(Query query) {
        return IntStream.range(0, query.sources().size())
                .mapToObj(i -> describe(query.scanned().get(i), query.sources().get(i)))
                .map(parts -> parts.isEmpty() ? OWN : Long.toHexString(StableHash.of(parts)))
                .toList();
    }

    private List<String> describe(TableSource source, SourceUse use) {
        if (source instanceof LakeTableSource lake && isOwn.test(lake.location())) {
            return List.of();
        }
        ListedValues listed = ListedValues.of(wanted(use));
        List<StoredFile> files = listed.files();
        if (source instanceof LakeTableSource) {
            // A table that was deleted and created again repeats its version numbers, but not the names of its files.
            return Stream.concat(
                            Stream.of(use.listing().facts().label()),
                            files.stream().map(StoredFile::url).sorted())
                    .toList();
        } else if (files.isEmpty()) {
            return List.of(listed.values().stream().map(String::valueOf).collect(Collectors.joining("\n")));
        }
        return files.stream()
                .filter(file -> !isOwn.test(file.url()))
                .map(file -> file.url() + " " + file.size() + " " + file.version())
                .sorted()
                .toList();
    }

    private TableSource.Listing wanted(SourceUse use) {
        return use.mayLeaveOutFiles()
                ? runner.unnamed().compute(runner.labels().step("check"), Task.call(SourceUse::wantedFiles, use))
                : use.listing();
    }
}
