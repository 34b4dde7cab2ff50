package io.akkord.actors.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.actors.protocol.AdminReply;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SignalTextTest {
    private static final ValueCodec CODEC = new ValueCodec(
            AllowList.of(List.of(SignalTextTest.class.getName())), SignalTextTest.class.getClassLoader());

    record Price(BigDecimal amount, boolean net) {}

    @Test
    void textBecomesExactlyTheValueOfTheWantedType() {
        Map.of(
                        "007",
                        "007",
                        " \"a\" ",
                        " \"a\" ",
                        "7",
                        7L,
                        "-2",
                        -2.0,
                        "true",
                        true,
                        "MONDAY",
                        DayOfWeek.MONDAY,
                        "PT5M",
                        Duration.ofMinutes(5),
                        "2026-03-02T10:00+01:00",
                        OffsetDateTime.parse("2026-03-02T10:00+01:00"),
                        "{\"amount\": 0.10, \"net\": true}",
                        new Price(new BigDecimal("0.10"), true))
                .forEach((text, value) -> assertThat(
                                SignalText.convert(CODEC, value.getClass().getName(), text))
                        .isInstanceOfSatisfying(
                                AdminReply.Converted.class,
                                made -> assertThat(CODEC.decode(made.value())).isEqualTo(value)));
    }

    @Test
    void textThatWouldHaveToBeGuessedAtIsRefused() {
        Map.of(
                        Integer.class,
                        List.of("1.5", "3000000000", "1,000", "", "null", "1 2"),
                        Boolean.class,
                        List.of("yes", "1"),
                        DayOfWeek.class,
                        List.of("1", "Monday"),
                        LocalDate.class,
                        List.of("20260302", "2026-02-30"),
                        Instant.class,
                        List.of("1767225600000", "\"1767225600000\""),
                        Duration.class,
                        List.of("5"),
                        Float.class,
                        List.of("1e50", "true"),
                        Double.class,
                        List.of("1e999"),
                        Byte.class,
                        List.of("200"),
                        Price.class,
                        List.of(
                                "{\"amount\": 1}",
                                "{\"amount\": 1, \"net\": null}",
                                "{\"amount\": 1, \"net\": true, \"nett\": true}",
                                "{\"amount\": 1, \"amount\": 2, \"net\": true}"))
                .forEach((type, texts) -> assertThat(texts)
                        .allSatisfy(text -> assertThat(SignalText.convert(CODEC, type.getName(), text))
                                .isInstanceOf(AdminReply.Refused.class)));
    }

    @Test
    void aClassThatIsNotAllowedIsNotMade() {
        assertThat(SignalText.convert(CODEC, StringBuilder.class.getName(), "x"))
                .isInstanceOf(AdminReply.Failed.class);
    }
}
