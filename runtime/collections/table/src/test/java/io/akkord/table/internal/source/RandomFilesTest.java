package io.akkord.table.internal.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.table.internal.engine.Partition;
import io.akkord.table.internal.engine.Sql;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.json.JsonSource;
import io.akkord.table.schema.Column;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.ThrowingConsumer;

/** More than the usual ones by {@code -Dfiles=2000}. */
class RandomFilesTest extends WithFiles {
    private static final List<String> BITS = List.of("a", "é", "😀", " ", ",", ";", "\"", "\"", "\n", "\r\n", "}\n{");
    private static final String VALUES = """
            SELECT (hash(i, 1)::HUGEINT - 9223372036854775807)::BIGINT // (10 ** (i % 18))::BIGINT AS whole,
              hash(i, 2) % 1000000 / 100 AS price, hash(i, 3) / 10 ** (i % 40) AS measured,
              DATE '1000-01-01' + (hash(i, 4) % 3000000)::INTEGER AS day,
              make_timestamp((hash(i, 5) % 4000000000)::BIGINT * if(i % 2 = 0, 1000000, 999983)) AS moment,
              if(i % 7 > 0, i % 3 = 0, NULL) AS flag, repeat('é"x,', i % 9) || 'y' AS note
            FROM range(5000) t(i)""";

    @TestFactory
    Stream<DynamicTest> csvGivesTheRowsThatWereWrittenWhereverItIsCut() {
        return seeded(random -> {
            String separator = any(random, List.of(",", ";", "\t"));
            String end = any(random, List.of("\n", "\r\n", "\r"));
            List<List<String>> rows = rows(random);
            String text = "id,a,b".replace(",", separator)
                    + end
                    + rows.stream()
                            .map(row -> row.stream()
                                    .map(cell -> written(cell, separator, random))
                                    .collect(Collectors.joining(separator)))
                            .collect(Collectors.joining(end, "", any(random, List.of("", end, end + end))));
            int longestRow = any(random, List.of(100, 1 << 20));

            assertCutAnywhere(csv(text, CSV.withMaxLineSize(longestRow)), rows, random);
        });
    }

    @TestFactory
    Stream<DynamicTest> jsonGivesTheRowsThatWereWrittenWhereverItIsCut() {
        ObjectMapper mapper = new ObjectMapper();
        return seeded(random -> {
            List<List<String>> rows = rows(random);
            List<String> objects = new ArrayList<>();
            for (List<String> row : rows) {
                ObjectNode object = mapper.createObjectNode()
                        .put("id", row.get(0))
                        .put("a", row.get(1))
                        .put("b", row.get(2));
                objects.add(random.nextBoolean() ? object.toString() : object.toPrettyString());
            }
            String text = random.nextInt(5) == 0
                    ? "[" + String.join(",\n", objects) + "]"
                    : String.join(any(random, List.of("\n", "\r\n", " \n\n")), objects);

            assertCutAnywhere(json(text), rows, random);
        });
    }

    @Test
    void filesWhoseQuotesAreInchesAreCutToo() throws Exception {
        TableSource.Listing listing = Sources.list(csv("size,n\n" + "12\",1\n".repeat(100)), 200);

        for (Partition partition : listing.partitions()) {
            assertThat(Sources.rows(new TableSource.Listing(listing.facts(), List.of(partition), 0)))
                    .hasSizeBetween(20, 30);
        }
    }

    @Test
    void cleanFilesGiveTheTypesAndValuesOfDuckDbsReader() throws Exception {
        for (String name : List.of("a.csv", "b.jsonl")) {
            Path file = folder.resolve(name);
            String read = "FROM " + Sql.text(file);
            try (Workspace workspace = Workspace.open()) {
                workspace.execute("COPY (" + VALUES + ") TO " + Sql.text(file));
                TableSource source = name.endsWith("csv") ? csv(CSV) : JsonSource.of(List.of(file.toString()), JSON);
                TableSource.Listing listing = Sources.list(source, 100_000);
                List<Column> columns = workspace.describe(VALUES);

                assertThat(listing.facts().columns()).isEqualTo(columns);
                assertThat(Sources.rows(listing)).isEqualTo(Sources.rows(workspace, read, columns));
            }
        }
    }

    private static void assertCutAnywhere(TableSource source, List<List<String>> rows, Random random) throws Exception {
        assertThat(Sources.rows(Sources.list(source, 15 + random.nextInt(80))))
                .isEqualTo(rows.stream().map(row -> String.join("|", row)).toList());
    }

    private static List<List<String>> rows(Random random) {
        return IntStream.range(0, 1 + random.nextInt(15))
                .mapToObj(i -> List.of("r" + i, text(random), text(random)))
                .toList();
    }

    private static String text(Random random) {
        return Stream.generate(() -> any(random, BITS)).limit(random.nextInt(5)).collect(Collectors.joining());
    }

    /** A quote inside a cell needs none around it. */
    private static String written(String cell, String separator, Random random) {
        boolean needsQuotes = cell.matches("(?s)|[\" ].*|.* |.*[\r\n" + separator + "].*");
        return needsQuotes || random.nextInt(5) == 0 ? '"' + cell.replace("\"", "\"\"") + '"' : cell;
    }

    private static <T> T any(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private Stream<DynamicTest> seeded(ThrowingConsumer<Random> property) {
        return DynamicTest.stream(
                IntStream.range(0, Integer.getInteger("files", 40)).boxed(),
                seed -> "seed " + seed,
                seed -> property.accept(new Random(seed * 7919L)));
    }
}
