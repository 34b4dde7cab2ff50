package io.akkord.bag;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.internal.WorkerEnvironment;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class WideExchangeTest extends InlineBags {
    private static final List<Integer> NUMBERS = IntStream.range(0, 700).boxed().toList();

    @Test
    void manySmallRunsAreMergedInOrderWithoutSpilling() {
        long before = WorkerEnvironment.current().spilledBytes();
        assertThat(bags.of(NUMBERS, 70).sortBy(n -> n % 9).toList())
                .isEqualTo(NUMBERS.stream()
                        .sorted(Comparator.comparing(n -> n % 9))
                        .toList());
        assertThat(WorkerEnvironment.current().spilledBytes()).isEqualTo(before);
    }

    @Test
    void manyLargeRunsAreMergedInOrderInSeveralPasses() {
        long before = WorkerEnvironment.current().spilledBytes();
        List<Integer> merged = bags.of(NUMBERS, 70)
                .map(n -> n + " ".repeat(4000))
                .groupBy(text -> 0)
                .flatMap(group -> group.second())
                .map(text -> Integer.parseInt(text.strip()))
                .toList();
        assertThat(merged).isEqualTo(NUMBERS);
        assertThat(WorkerEnvironment.current().spilledBytes()).isGreaterThan(before);
    }
}
