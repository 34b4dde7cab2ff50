package io.akkord.table;

import static io.akkord.table.Exprs.col;
import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.array.DType;
import io.akkord.storage.internal.testkit.PythonScript;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the rows of generated programs, and their order, with those of Polars. Run others by
 * {@code -Dprograms.first=1000 -Dprograms=500 -Dprograms.rows=5000}.
 */
class TableProgramsTest extends WithTables {
    private static final int ROWS = Integer.getInteger("programs.rows", 140);
    private static final List<String> COLUMNS = List.of("id", "a", "b", "x");

    /** Each word with bars is a choice. {@code programs.py} gives the steps the same meaning. */
    private static final List<String> STEPS = List.of(
            "sort a|b|x|id asc|desc",
            "sort a|b asc|desc",
            "window b|x lag|lead|number|rank|running|rolling|total|first a|- b|x|- asc|desc",
            "window x lag|lead|number|rank|running|rolling|total|first a|b|- b|id|- asc|desc",
            "window x lag|number|running a|- a|b|- asc|desc",
            "filter id|b|x",
            "among b|x",
            "compute a|x",
            "limit 5|60|100",
            "unique id|b|x",
            "fill",
            "dropNulls a|x",
            "append",
            "join|group",
            "array|bag",
            "cache|parquet");

    @TempDir
    private Path folder;

    private int written;

    @TestFactory
    Stream<DynamicTest> generatedProgramsGiveTheRowsOfPolarsInItsOrder() throws Exception {
        int first = Integer.getInteger("programs.first", 0);
        List<String> programs = IntStream.range(first, first + Integer.getInteger("programs", 10))
                .mapToObj(seed -> program(new Random(seed * 7919L)))
                .toList();
        Table source = tables.withPartitionBytes(1 << 26).sql("""
                select i id, nullif(hash(i, 1) % 5, 4)::bigint a, nullif(hash(i + 1000, 2) % 12, 11)::bigint b,
                  nullif(hash(i + 2000) % 40, 39)::bigint x from range({0}) t(i)""", ROWS);
        source.write().file(folder + "/whole.parquet");
        for (int part = 0; part < 7; part++) {
            source.where("id * 7 // {0} = {1}", ROWS, part).write().file(folder + "/parts/" + part + ".parquet");
        }
        Files.write(folder.resolve("programs.txt"), programs);
        List<String> expected = new PythonScript("AKKORD_PYTHON", Assumptions::abort).run("programs.py", folder);
        Table whole = tables.withPartitionBytes(1 << 26).parquet(folder + "/whole.parquet");
        Table parts = tables.withPartitionBytes(560L + ROWS).parquet(folder + "/parts");
        assertThat(Stream.of(whole, parts)
                        .map(table -> table.tasks().partitions(Row.class).size()))
                .containsExactly(1, 7);
        return IntStream.range(0, programs.size())
                .mapToObj(i -> DynamicTest.dynamicTest(programs.get(i), () -> {
                    for (Table table : List.of(whole, parts)) {
                        compare(table, programs.get(i), expected.get(i));
                    }
                }));
    }

    private static String program(Random random) {
        List<String> steps = new ArrayList<>();
        boolean mayStore = true;
        for (int length = 2 + random.nextInt(4); steps.size() < length; ) {
            String step = Stream.of(STEPS.get(random.nextInt(STEPS.size())).split(" "))
                    .map(word -> word.split("\\|"))
                    .map(choices -> choices[random.nextInt(choices.length)])
                    .collect(Collectors.joining(" "));
            // Stored results of joins and groupings have no order.
            mayStore = step.matches("array|bag") || (mayStore && !step.matches("join|group"));
            if (mayStore || !step.matches("cache|parquet")) {
                steps.add(step);
            }
        }
        List<String> actions = List.of("rows", "head", "columns", "stream");
        steps.add(actions.get(random.nextInt(mayStore ? 4 : 3)));
        return String.join(",", steps);
    }

    private void compare(Table source, String program, String expected) {
        List<String> steps = List.of(program.split(","));
        Table table = source;
        for (String step : steps.subList(0, steps.size() - 1)) {
            table = apply(table, step.split(" "));
        }
        assertThat(read(table.select(COLUMNS.toArray(String[]::new)), steps.getLast()).stream()
                        .map(row -> row.stream().map(String::valueOf).collect(Collectors.joining(" ")))
                        .collect(Collectors.joining(",")))
                .as("%s%n%s", program, source)
                .isEqualTo(expected);
    }

    private List<? extends List<?>> read(Table table, String action) {
        return switch (action) {
            case "rows" -> table.rows().stream().map(Row::values).toList();
            case "head" -> table.head(9).stream().map(Row::values).toList();
            case "stream" -> {
                try (Stream<Row> rows = table.stream()) {
                    yield rows.map(Row::values).toList();
                }
            }
            default -> {
                List<Long> ids = table.select("id").toList(Long.class);
                List<Row> keys = table.select("a", "b").toBag(Row.class).toList();
                double[] values = TableArrays.matrix(table.select("x"), DType.DOUBLE)
                        .compute(session)
                        .toDoubles();
                yield IntStream.range(0, ids.size())
                        .mapToObj(i -> Arrays.asList(
                                ids.get(i),
                                keys.get(i).get("a"),
                                keys.get(i).get("b"),
                                Double.isNaN(values[i]) ? null : (Object) (long) values[i]))
                        .toList();
            }
        };
    }

    record Values(Long id, Long a, Long b, Long x) {}

    private Table apply(Table table, String[] step) {
        Tables own = tables.withPartitionBytes(table.runner.partitionBytes());
        return switch (step[0]) {
            case "sort" -> table.orderBy(step[1] + " " + step[2]);
            case "window" -> table.with(step[1], window(step).cast("BIGINT"));
            case "filter" -> table.where(col(step[1]).mod(3).ne(1));
            case "among" ->
                table.where(col(step[1]).in(LongStream.range(2, 30).boxed().toList()));
            case "compute" -> table.with(step[1], "(id + b) % 7");
            case "limit" -> table.limit(Long.parseLong(step[1]));
            case "unique" -> table.dropDuplicates(step[1]);
            case "fill" -> table.fillNull(3);
            case "dropNulls" -> table.dropNulls(step[1]);
            case "append" -> table.unionAll(table.where("a = 1"));
            case "join" ->
                table.drop("x")
                        .join(table.where("id % 29 = 0").select("a", "x"), Exprs.using("a"), JoinKind.LEFT)
                        .limit(2L * ROWS);
            case "group" ->
                table.groupBy("b", "a")
                        .agg(
                                Exprs.min("id").as("id"),
                                Exprs.call("first", col("x")).as("x"));
            case "array" -> {
                String[] names = table.columns().toArray(String[]::new);
                yield TableArrays.table(own, TableArrays.matrix(table, DType.DOUBLE), names)
                        .select(Stream.of(names)
                                .map(name -> col(name).cast("BIGINT"))
                                .toArray(Expr[]::new));
            }
            case "bag" -> own.of(table.toBag(Values.class), Values.class);
            case "cache" -> table.cache();
            default -> {
                String url = folder + "/written-" + written++;
                table.write().parquet(url);
                yield own.parquet(url);
            }
        };
    }

    private static Expr window(String[] step) {
        Window groups = step[3].equals("-") ? Exprs.by() : Exprs.by(step[3]);
        Window window = step[4].equals("-") ? groups : groups.orderBy(step[4] + " " + step[5]);
        return switch (step[2]) {
            case "lag" -> Exprs.lag("x", 1).over(window);
            case "lead" -> Exprs.lead("id", 2).over(window);
            case "number" -> Exprs.rowNumber().over(window);
            case "rank" -> Exprs.rank().over(window);
            case "running" -> Exprs.sum("id").over(window.rows(Window.UNBOUNDED, 0));
            case "rolling" -> Exprs.sum("id").over(window.rows(2, 0));
            case "total" -> Exprs.sum("id").over(groups);
            default -> Exprs.call("first_value", col("id")).over(window);
        };
    }
}
