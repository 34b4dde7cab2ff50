package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.Bags;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.table.format.CsvOptions;
import io.akkord.table.schema.OutputFormat;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NamedJobsTest extends WithTables {
    record Amount(int amount) {}

    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();
    private final Tables jobs = Tables.in(session).onGuess(notice -> {
        if (notice.startsWith("the job")) {
            warnings.add(notice);
        }
    });

    private String at(String name) {
        return folder.resolve(name).toString();
    }

    private void put(String name, String text) {
        try {
            Storage.unguarded().write(at(name), out -> out.write(text.getBytes()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Table input() {
        return jobs.csv(at("in"), CsvOptions.DEFAULT.withTypes(Map.of("amount", "INTEGER")));
    }

    private List<StoredFile> load(Table table) {
        return table.write().overwrite().parquet(at("out"));
    }

    private List<String> output() {
        return lines(jobs.parquet(at("out")).orderBy("amount"));
    }

    @Test
    void everyActionIsPlannedAnewAfterALateFileAndABadRow() {
        Map<String, Function<Table, Object>> actions = Map.of(
                "count", table -> table.where("amount > 0").count(),
                "rows", table -> (long) table.rows().size(),
                "head", table -> (long) table.head(5).size(),
                "stream", table -> table.stream().count(),
                "cache", table -> table.cache().count(),
                "folder", table -> (long) table.write().csv(at("out")).size(),
                "file", table -> table.write().file(at("out.csv")));

        actions.forEach((name, action) -> assertThatThrownBy(() -> action.apply(input().named(name)))
                .isInstanceOf(TableException.class)
                .hasMessageContaining("no such file"));
        put("in/a.csv", "amount\noops\n");
        actions.forEach((name, action) -> assertThatThrownBy(() -> action.apply(input().named(name)))
                .isInstanceOf(TableException.class)
                .hasMessageContaining("oops"));
        put("in/a.csv", "amount\n10\n");
        for (int call = 0; call < 2; call++) {
            actions.forEach((name, action) ->
                    assertThat(action.apply(input().named(name))).as(name).isEqualTo(1L));
        }
        assertThat(warnings).isEmpty();
    }

    @Test
    void aFailureInTheCallingProgramFreesTheNameForAMendedQuery() {
        put("in/a.csv", "amount\n10\n");

        assertRefused(() -> input().named("job").write().partitionBy("day").parquet(at("out")), "day");
        input().with("day", "1").named("job").write().partitionBy("day").parquet(at("out"));

        assertThat(output()).containsExactly("10 1");
    }

    @Test
    void aFinishedJobRefusesChangedInputsAndALostOutput() throws IOException {
        put("in/a.csv", "amount\n10\n");
        List<StoredFile> files = load(input().named("job"));

        assertThat(load(input().named("job"))).isEqualTo(files);
        assertThat(warnings).isEmpty();

        Runnable again = () -> load(input().named("job"));
        put("in/late.csv", "amount\n5\n");
        assertOutdated(again, "\"job\"", at("in") + " has changed", "late.csv is new", "rerunIfChanged()");
        assertThat(output()).containsExactly("10");
        Storage.unguarded().delete(at("in/late.csv"));
        Storage.unguarded().delete(at("out"));
        assertOutdated(again, at("out") + " was changed or deleted");
        Storage.unguarded().delete(at("in"));
        assertOutdated(again, "cannot be compared", "no such file");
    }

    private static void assertOutdated(Runnable action, String... words) {
        assertThatThrownBy(action::run)
                .isInstanceOf(GraphRejectedException.class)
                .hasMessageContainingAll(words);
    }

    @Test
    void onRequestAFinishedJobRunsAgainExactlyIfSomethingHasChanged() throws IOException {
        put("in/a.csv", "amount\n10\n");
        Table job = input().named("job").rerunIfChanged();
        load(job);

        put("in/late.csv", "amount\n5\n");
        List<StoredFile> files = load(job);
        assertThat(load(job)).isEqualTo(files);
        assertThat(output()).containsExactly("5", "10");

        Storage.unguarded().delete(at("out"));
        load(job);
        assertThat(output()).containsExactly("5", "10");

        assertThatThrownBy(() -> load(input().where("amount > 5").named("job")))
                .isInstanceOf(GraphRejectedException.class);
        load(job.where("amount > 5"));
        assertThat(output()).containsExactly("10");
        assertThat(warnings).isEmpty();
    }

    @Test
    void aFileThatTheQueryLeavesOutIsNoChange() {
        put("in/day=1/a.csv", "amount\n10\n");
        Supplier<Long> count = () -> input().where("day = 1").named("job").count();
        assertThat(count.get()).isEqualTo(1);

        put("in/day=2/a.csv", "amount\n20\n");
        assertThat(count.get()).isOne();
        assertThat(warnings).isEmpty();

        put("in/day=1/b.csv", "amount\n30\n");
        assertOutdated(() -> assertThat(count.get()).isOne(), "b.csv is new");
    }

    private Table increment() {
        return jobs.parquet(at("out")).select(col("amount").plus(1).as("amount"));
    }

    @Test
    void aJobsOwnWriteIsNoChange() {
        load(jobs.of(List.of(new Amount(1))));
        put("one.csv", "amount\n1\n");

        for (int call = 0; call < 2; call++) {
            load(increment().named("folder").rerunIfChanged());
            jobs.sql("select amount + 1 as amount from {0}", jobs.csv(at("one.csv")))
                    .named("file")
                    .rerunIfChanged()
                    .write()
                    .overwrite()
                    .file(at("one.csv"));
        }

        assertThat(output()).containsExactly("2");
        assertThat(lines(jobs.csv(at("one.csv")))).containsExactly("2");
        assertThat(warnings).isEmpty();
    }

    static List<Amount> first(Row key, List<Amount> rows) {
        return rows.subList(0, 1);
    }

    static List<Amount> all(Row key, List<Amount> rows) {
        return rows;
    }

    @Test
    void aRefusalNamesTheFunctionOfTheGroupsThatDiffers() {
        Grouped groups = jobs.sql("select 1 as amount").groupBy("amount");
        assertThat(groups.flatMapGroups(Amount.class, Amount.class, NamedJobsTest::first)
                        .named("job")
                        .rows())
                .hasSize(1);

        assertThatThrownBy(() -> groups.flatMapGroups(Amount.class, Amount.class, NamedJobsTest::all)
                        .named("job")
                        .rows())
                .hasMessageContaining("the code of NamedJobsTest.all");
    }

    /** Leaves the graphs of a job whose main graph was cancelled, and returns the task that it was meant to run. */
    private Task<List<StoredFile>> cancelled(Table job) {
        Task<List<StoredFile>> commit = job.write().overwrite().task(OutputFormat.PARQUET, at("out"));
        Results.await(
                session.submit("job", Task.awaiting("never", String.class)).cancel("a test"));
        return commit;
    }

    @Test
    void aCancelledJobWhoseCommitIsAbsentRunsAgainAndExcludesTheLateCommit() {
        load(jobs.of(List.of(new Amount(1))));
        Task<List<StoredFile>> late = cancelled(increment().named("job"));

        load(increment().named("job"));

        assertThatThrownBy(() -> session.compute(late)).hasMessageContaining("changed");
        assertThat(output()).containsExactly("2");
    }

    @Test
    void aCommitThatHappenedAfterAllIsNotRepeatedEvenWhenTheDirectoryHasForgottenIt() {
        load(jobs.of(List.of(new Amount(1))));
        Table job = increment().named("job");
        List<StoredFile> files = session.compute(cancelled(job));

        assertThat(load(job)).isEqualTo(files);
        assertThat(output()).containsExactly("2");

        overwriteOften();
        assertOutdated(() -> load(job), "has written its result", "was changed or deleted");
        assertThat(output()).containsExactly("7");
    }

    @Test
    void aJobThatWasCutShortFinishesWithTheFilesThatItHadListed() {
        put("in/a.csv", "amount\n10\n");
        Table job = input().named("job");
        assertThat(job.write()
                        .overwrite()
                        .task(OutputFormat.PARQUET, at("out"))
                        .options()
                        .effect())
                .isTrue();
        put("in/b.csv", "amount\n20\n");

        load(job);

        assertThat(output()).containsExactly("10");
        assertOutdated(() -> load(job), "b.csv is new");
    }

    private void overwriteOften() {
        for (int i = 0; i < 10; i++) {
            load(jobs.of(List.of(new Amount(7))));
        }
    }

    @Test
    void aCommitThatTheDirectoryHasForgottenIsJudgedByTheGraph() {
        put("in/a.csv", "amount\noops\n");
        assertRefused(() -> load(input().named("early")), "oops");
        Table job = jobs.of(List.of(new Amount(1))).named("job");
        var unused = cancelled(job);
        overwriteOften();

        assertRefused(() -> load(job), "may have committed", "new name");
        put("in/a.csv", "amount\n10\n");
        load(input().named("early"));
        assertThat(output()).containsExactly("10");
    }

    @Test
    void aJobIsKnownAfterItsHistoryWasPruned() {
        for (int file = 0; file < 60; file++) {
            put("in/" + file + ".csv", "amount\n" + file + "\n");
        }
        Table job = input().with("day", "amount").named("job");
        Supplier<List<StoredFile>> write = () -> job.write().partitionBy("day").csv(at("out"));
        List<StoredFile> files = write.get();
        long count = input().where("amount > 0").named("count").count();
        assertRefused(() -> jobs.csv(at("late.csv")).named("late").count(), "no such file");
        // An inline session keeps a graph for as long as one of its handles is reachable.
        System.gc();
        for (int graph = 0; graph < 250; graph++) {
            session.compute(Task.literal(graph));
        }
        assertThatThrownBy(() -> session.attach("job.plan").await()).hasMessageContaining("pruned");
        put("late.csv", "amount\n1\n");

        assertThat(jobs.csv(at("late.csv")).named("late").count()).isOne();
        assertThat(write.get()).isEqualTo(files);
        assertThat(warnings).isEmpty();
        put("in/0.csv", "amount\n100\n");
        assertThat(count).isPositive();
        assertOutdated(input().where("amount > 0").named("count")::count, at("in") + " has changed");
    }

    static String nightly(String in) throws IOException {
        Table job = Tables.in(Session.current()).csv(in).named("nightly");
        try {
            return "at once " + job.count();
        } catch (TableException late) {
            Session.current().compute(Task.call(NamedJobsTest::deliver, in).effect());
            return "later " + job.count() + " " + job.count();
        }
    }

    static boolean deliver(String in) throws IOException {
        Files.writeString(Path.of(in), "amount\n10\n");
        return true;
    }

    @Test
    void aWorkflowCanRunAFailedJobAgain() {
        assertThat(session.compute(
                        Task.call(NamedJobsTest::nightly, at("in.csv")).impure()))
                .isEqualTo("later 1 1");
    }

    @Test
    void aJobOverABagNoticesThatTheFilesOfTheBagHaveChanged() {
        put("in/a.jsonl", "{\"amount\": 1}\n");
        Supplier<Table> job = () -> jobs.of(Bags.in(session).json(at("in"), Amount.class), Amount.class)
                .named("job");
        load(job.get());
        load(job.get());
        assertThat(job.get().named("count").count()).isOne();
        assertThat(warnings).isEmpty();

        put("in/a.jsonl", "{\"amount\": 2}\n{\"amount\": 3}\n");

        assertThatThrownBy(() -> load(job.get())).hasMessageContaining("use a new name");
        assertThatThrownBy(() -> job.get().named("count").count()).hasMessageContaining("use a new name");
        load(job.get().rerunIfChanged());
        assertThat(output()).containsExactly("2", "3");
    }

    @Test
    void aFinishedJobSaysWhichOfItsFunctionsDiffers() {
        Function<JavaFunction, Runnable> job =
                function -> people.select(function.apply(col("name"))).named("names")::rows;
        job.apply(suffixing("!")).run();

        assertOutdated(
                job.apply(suffixing("?")), "already run, but a value that is captured by a lambda in", "NamedJobsTest");
        assertOutdated(job.apply(tables.function(String.class, String.class, String::strip)), "the code of", "strip");
    }

    private JavaFunction suffixing(String suffix) {
        return tables.function(String.class, String.class, name -> name + suffix);
    }
}
