package io.akkord.bag;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonFilesTest extends InlineBags {
    record Item(int id) {}

    record Order(
            String name, Instant at, BigDecimal price, double weight, Optional<LocalDate> paid, List<Item> items) {}

    record Fields(
            Optional<String> text,
            Optional<Byte> small,
            Optional<Double> real,
            Optional<BigDecimal> price,
            Optional<Boolean> flag,
            Optional<DayOfWeek> day,
            Optional<Instant> at,
            Optional<LocalDate> date,
            Optional<List<Item>> items) {}

    @Test
    void whatIsWrittenIsReadAgain() {
        List<Order> orders = List.of(
                new Order(
                        "a\n\"ü\"",
                        Instant.ofEpochSecond(5, 1),
                        new BigDecimal("0.12345678901234567890"),
                        Double.NaN,
                        Optional.empty(),
                        List.of(new Item(1))),
                new Order(null, Instant.EPOCH, BigDecimal.TEN, 0.1, Optional.of(LocalDate.EPOCH), List.of()));
        bags.of(orders, 1).write(Output.jsonLines(folder + "/out"));

        assertThat(bags.withPartitionBytes(50)
                        .jsonLines(folder + "/out", Order.class)
                        .toList())
                .isEqualTo(orders);
        assertThat(bags.json(folder + "/out", Order.class).toList()).isEqualTo(orders);
    }

    @Test
    void numbersAreReadAsPythonWritesThem() throws IOException {
        String whole = file("whole", "2.0\n9007199254740993.0\n1e3");

        assertThat(bags.jsonLines(whole, long.class).toList()).containsExactly(2L, 9007199254740993L, 1000L);
        assertThat(bags.jsonLines(file("item", "{\"id\": 2.0}"), Item.class).toList())
                .containsExactly(new Item(2));
        assertThat(bags.jsonLines(file("odd", "NaN\n-Infinity"), double.class).toList())
                .containsExactly(Double.NaN, Double.NEGATIVE_INFINITY);
    }

    @ParameterizedTest
    @ValueSource(
            classes = {
                int[].class,
                long[].class,
                short[].class,
                byte[].class,
                Integer[].class,
                Long[].class,
                OptionalInt[].class,
                OptionalLong[].class,
                BigInteger[].class
            })
    void noFractionBecomesWhole(Class<?> type) throws IOException {
        for (String number : List.of("1.5", "NaN", "1e30", "1e-999999999")) {
            assertThat(failureOf(bags.jsonLines(file("a", "[" + number + "]"), type)))
                    .hasMessageContaining("line 1");
        }
    }

    @Test
    void anArrayStandsForItsElements() throws IOException {
        String file = file("a", "\uFEFF[\r\n {\"id\": 1, \"more\": [[]]},\r\n {\"id\": 2}\r\n]".getBytes(UTF_16LE));

        assertThat(bags.json(file, Item.class).toList()).containsExactly(new Item(1), new Item(2));
        assertThat(bags.json(file, Map.class).map(map -> map.size()).toList()).containsExactly(2, 1);
        assertThat(failureOf(bags.jsonLines(file, Item.class))).hasMessageContaining("read it with json()");
        assertThat(failureOf(bags.json(file("cut", "[{\"id\": 1}\n"), Item.class)))
                .hasMessageContaining("cut, line 2: Unexpected end");
        assertThat(failureOf(bags.json(file("deep", "[".repeat(10_000)), Object.class)))
                .hasMessageContaining("nesting depth");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"text": 1}                      | field text
            {"small": 200}                   | 200 does not fit a byte
            {"small": ""}                    | field small
            {"real": 9007199254740993}       | does not fit a double
            {"real": 1e999}                  | does not fit a double
            {"real": "1.5"}                  | field real
            {"flag": 1}                      | field flag
            {"day": 1}                       | field day
            {"day": "1"}                     | field day
            {"at": 1700000000000}            | is not a valid Instant
            {"date": "2026-01-01T10:00"}     | is not a valid LocalDate
            {"items": [{"id": 1.5}]}         | field items[0].id
            {"items": [{"id": null}]}        | field items[0].id
            {"items": [{"id": 3000000000}]}  | field items[0].id
            {"items": [{"no": 1}]}           | field items[0].id: it is missing
            {"text": "a", "text": "b"}       | Duplicate field
            {"price": NaN}                   | field price
            {} {}                            | a second value
            """)
    void nothingIsMadeToFit(String line, String message) throws IOException {
        String file = file("a", "{\"real\": 3, \"text\": \"\"}\n\n" + line);

        assertThat(failureOf(bags.withPartitionBytes(20).jsonLines(file, Fields.class)))
                .hasMessageStartingWith(file + ", line 3: ")
                .hasMessageContaining(message);
    }

    @Test
    void aCopyThroughMapsKeepsEveryDigit() throws IOException {
        String line = "{\"a\":12345678901234567.89,\"b\":[0.1,1E-400,1E+999,123456789012345.59,2.0E23]}";
        bags.jsonLines(file("a", line), Map.class).write(Output.jsonLines(folder + "/out"));

        assertThat(bags.lines(folder + "/out").toList()).containsExactly(line);
        assertThat(bags.jsonLines(file("b", "0.30000000000000004\nNaN\n1.50"), Object.class)
                        .toList())
                .containsExactly(0.1 + 0.2, Double.NaN, 1.5);
    }

    @Test
    void aFieldWithTheExactNameWinsOverSimilarOnes() throws IOException {
        String file = file("a", "{\"_id\": {\"oid\": 7}, \"id\": 1, \"ID\": 9}\n{\"Id\": 2.0}");

        assertThat(bags.jsonLines(file, Item.class).toList()).containsExactly(new Item(1), new Item(2));
        assertThat(failureOf(bags.jsonLines(file("b", "{\"ID\": 1.5}"), Item.class)))
                .hasMessageContaining("1.5 is not a valid int");
    }

    @Test
    void aFieldWithAQualifierDoesNotStandInForThePlainOne() throws IOException {
        assertThat(bags.jsonLines(file("a", "{\"_text\": \"b\", \"text\": \"a\"}"), Fields.class)
                        .toList())
                .extracting(Fields::text)
                .containsExactly(Optional.of("a"));
        for (String field : List.of("_text", "@text", "text %")) {
            assertThat(failureOf(bags.jsonLines(file("b", "{\"" + field + "\": \"b\"}"), Fields.class)))
                    .hasMessageContaining("the field " + field + " is ignored");
        }
    }
}
