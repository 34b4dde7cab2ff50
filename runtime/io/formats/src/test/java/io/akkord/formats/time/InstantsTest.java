package io.akkord.formats.time;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class InstantsTest {

    private static final String CHARACTERS = "0123456789001246-:.TtZz+ ٣";

    private static Object outcome(Function<String, Instant> parse, String text) {
        try {
            return parse.apply(text);
        } catch (DateTimeException e) {
            return e.getMessage();
        }
    }

    @Test
    void textsThatAreRightOrNearlySoAreReadAsTheJdkReadsThem() {
        SplittableRandom random = new SplittableRandom(1);
        List<String> texts = new ArrayList<>(List.of(
                "2016-12-31T23:59:60Z",
                "2020-02-29T24:00:00Z",
                "2020-01-01T00:00:00.Z",
                "2020-01-01T00:00:00.0000000001Z",
                ""));
        while (texts.size() < 30_000) {
            StringBuilder text = new StringBuilder(
                    Instant.ofEpochSecond(random.nextLong(-1L << 36, 1L << 38), random.nextInt(1_000_000_000))
                            .toString());
            text.delete(random.nextInt(Math.min(18, text.length() - 1), text.length()), text.length() - 1);
            texts.add(text.toString());
            text.setCharAt(random.nextInt(text.length()), CHARACTERS.charAt(random.nextInt(CHARACTERS.length())));
            texts.add(text.toString());
        }

        assertThat(texts)
                .allSatisfy(text ->
                        assertThat(outcome(Instants::parse, text)).as(text).isEqualTo(outcome(Instant::parse, text)));
    }
}
