package io.akkord.formats.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FlatRecordReaderTest {
    record Sale(String shop, Instant time, long cents, Integer count, double weight, boolean isPaid) {}

    record Swapped(
            @JsonProperty("b") long a, @JsonProperty("a") long b) {}

    record Positive(long value) {
        Positive {
            if (value <= 0) {
                throw new IllegalArgumentException("it is not positive");
            }
        }
    }

    private static final List<String> NAMES =
            List.of("shop", "time", "cents", "count", "weight", "isPaid", "other", "is_paid");
    private static final List<String> USUAL =
            List.of("\"a b\"", "\"2020-03-01T09:00:50Z\"", "-120", "7", "0.25", "true", "null", "false");
    private static final List<String> UNUSUAL =
            List.of(("0 -0 -0.0 01 1. .5 - 2.0 1e3 2147483648 -2147483648 9007199254740992 9007199254740993"
                            + " 999999999999999999 9223372036854775808 18446744073709551617 0.30000000000000004 null false NaN [] {}"
                            + " \"\" \"1\" \"ä\" \"\\n\" \"\\\"\" \"2020-02-30T00:00:00Z\"")
                    .split(" "));
    private static final String NOISE = "{}[]\":,.-+0159e \\\t\0ä";

    @Test
    void whateverItAcceptsJacksonReadsAsTheSameRecord() throws IOException {
        FlatRecordReader reader = FlatRecordReader.of(Sale.class).orElseThrow();
        Random random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < 100_000; i++) {
            String text = damaged(object(random), random);
            Object record = reader.read(text.getBytes(UTF_8));
            if (record != null) {
                accepted++;
                assertThat(record).as(text).isEqualTo(JsonText.parseAny(Sale.class, text.getBytes(UTF_8)));
            }
        }
        assertThat(accepted).isBetween(10_000, 50_000);
    }

    /** A field may be missing, be there twice, or have an unusual value. */
    private static String object(Random random) {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < NAMES.size(); i++) {
            String value = random.nextInt(10) == 0 ? UNUSUAL.get(random.nextInt(UNUSUAL.size())) : USUAL.get(i);
            fields.addAll(Collections.nCopies(
                    random.nextInt(15) == 0 ? random.nextInt(3) : 1, '"' + NAMES.get(i) + "\": " + value));
        }
        Collections.shuffle(fields, random);
        return "{" + String.join(",", fields) + "}";
    }

    private static String damaged(String text, Random random) {
        int at = random.nextInt(text.length());
        return switch (random.nextInt(6)) {
            case 0 -> text.substring(0, at);
            case 1 -> text.substring(0, at) + text.substring(at + 1);
            case 2, 3 ->
                text.substring(0, at + 1) + NOISE.charAt(random.nextInt(NOISE.length())) + text.substring(at + 1);
            default -> text;
        };
    }

    @Test
    void annotationsAndTheChecksOfAConstructorStillApply() throws IOException {
        assertThat(JsonText.parse(Swapped.class, "{\"a\":1,\"b\":2}".getBytes(UTF_8)))
                .isEqualTo(new Swapped(2, 1));
        assertThatThrownBy(() -> JsonText.parse(Positive.class, "{\"value\":0}".getBytes(UTF_8)))
                .hasMessageContaining("it is not positive");
    }
}
