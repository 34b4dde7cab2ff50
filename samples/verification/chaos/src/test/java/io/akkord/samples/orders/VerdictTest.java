package io.akkord.samples.orders;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class VerdictTest {

    private static final List<String> SHIPPED = List.of("order-0 reserve a", "order-0 charge b", "order-0 ship c");

    private static Verdict of(int order, String result, List<String> ledger) {
        return Verdict.of(Map.of(new Order(order), result), ledger);
    }

    @Test
    void aStepThatRanTwiceCountsOnlyIfItsTokensDiffer() {
        assertThat(of(
                                0,
                                "shipped",
                                Stream.concat(SHIPPED.stream(), Stream.of("order-0 charge b"))
                                        .toList())
                        .isClean())
                .isTrue();
        assertThat(of(
                        0,
                        "shipped",
                        Stream.concat(SHIPPED.stream(), Stream.of("order-0 charge d"))
                                .toList()))
                .isEqualTo(new Verdict(4, 1, 0, 0, 0));
    }

    @Test
    void anOrderThatStillWaitsForItsSignalIsStrandedAndHasLostIt() {
        assertThat(of(0, Verdict.OPEN + "task signal#3 waits for the signal", List.of()))
                .isEqualTo(new Verdict(0, 0, 1, 1, 0));
    }

    @Test
    void aCancelledOrderIsWrongIfAStepIsNotCompensated() {
        assertThat(of(8, "cancelled", List.of("order-8 reserve a", "order-8 release b"))
                        .wrong())
                .isZero();
        assertThat(of(8, "cancelled", List.of("order-8 reserve a", "order-8 charge b", "order-8 release c"))
                        .wrong())
                .isOne();
    }
}
