package io.akkord.samples.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.akkord.formats.json.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The first byte of an input chooses a class, and the rest is JSON. Akkord's own scanner must agree with Jackson's parser, whole
 * numbers and texts must be those that plain Jackson reads, and each record must survive a round trip.
 */
final class JsonFuzzTarget implements FuzzTarget {

    record Flat(String name, long id, int count, double price, boolean paid, Instant at) {}

    record Numbers(
            byte tiny, short small, long id, float ratio, BigDecimal exact, BigInteger large, OptionalInt count) {}

    record Nested(
            String orderName,
            DayOfWeek day,
            LocalDate date,
            Duration took,
            List<Flat> items,
            Map<String, Object> rest,
            Optional<Nested> next) {}

    private static final Flat FLAT = new Flat("a", -1L << 40, 7, 0.25, true, Instant.parse("2024-01-15T10:30:00.5Z"));
    private static final Map<String, Object> UNTYPED =
            Map.of("é\n", List.of(1, 2.5e-30, new BigDecimal("0.12345678901234567890"), Double.NaN, false));
    private static final List<Object> SAMPLES = List.of(
            FLAT,
            new Numbers((byte) -3, (short) 300, 5, 1.5f, new BigDecimal("1E+3"), BigInteger.TEN, OptionalInt.of(2)),
            nested(Optional.of(nested(Optional.empty()))),
            UNTYPED);
    private static final List<Class<?>> TYPES = List.of(Flat.class, Numbers.class, Nested.class, Object.class);

    private static final ObjectMapper ORACLE = JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private static Nested nested(Optional<Nested> next) {
        return new Nested("o", DayOfWeek.MONDAY, LocalDate.EPOCH, Duration.ofHours(1), List.of(FLAT), UNTYPED, next);
    }

    @Override
    public List<byte[]> seeds() {
        return IntStream.range(0, SAMPLES.size())
                .mapToObj(i -> FuzzTarget.variant(i, JsonText.of(SAMPLES.get(i))))
                .toList();
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        Class<?> type = TYPES.get(Math.floorMod(input[0], TYPES.size()));
        byte[] json = Arrays.copyOfRange(input, 1, input.length);
        Outcome<?> parsed = Outcome.of(() -> JsonText.parse(type, json), IllegalArgumentException.class);
        if (parsed.isAccepted() && parsed.value() != null) {
            try (JsonParser parser = JsonText.reader(type).createParser(json)) {
                assertThat(parsed.value()).isEqualTo(JsonText.read(type, parser));
            }
            requireSameFields(parsed.value(), ORACLE.readTree(json));
            requireRoundTrip(type, parsed.value());
        }
        return parsed.isAccepted();
    }

    private static void requireSameFields(Object record, JsonNode expected) throws IOException {
        JsonNode actual = ORACLE.readTree(JsonText.of(record));
        for (String whole : List.of("id", "count", "tiny", "small", "large")) {
            if (expected.path(whole).isIntegralNumber()) {
                assertThat(actual.path(whole).isMissingNode() ? expected.get(whole) : actual.get(whole))
                        .isEqualTo(expected.get(whole));
            }
        }
        if (record instanceof Flat flat && expected.has("name")) {
            assertThat(flat.name()).isEqualTo(expected.get("name").textValue());
        }
    }

    /** The texts are compared, because a number in a map may come back in another class. */
    private static void requireRoundTrip(Class<?> type, Object record) throws IOException {
        byte[] written = JsonText.of(record);
        assertThat(ORACLE.readTree(JsonText.of(JsonText.parse(type, written)))).isEqualTo(ORACLE.readTree(written));
    }
}
