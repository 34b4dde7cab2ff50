package io.akkord.bag;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.bag.value.Pair;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeysTest extends InlineBags {
    record Cell(int[] place, Map<String, Integer> tags) {}

    record Name(String text) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Name name && name.text.equalsIgnoreCase(text);
        }

        @Override
        public int hashCode() {
            return text.length();
        }
    }

    @Test
    void arraysGoByContentAndMapsWhateverTheirOrder() {
        TreeMap<String, Integer> tags = new TreeMap<>(Map.of("a", 1, "b", 2));
        List<Cell> cells = List.of(
                new Cell(new int[] {1}, tags),
                new Cell(new int[] {1}, new LinkedHashMap<>(tags.descendingMap())),
                new Cell(new int[] {1}, Map.copyOf(tags)),
                new Cell(new int[] {2}, tags),
                new Cell(new int[] {1}, Map.of("a", 2, "b", 1)));

        assertThat(bags.of(cells, 2).frequencies().map(Pair::second).toList()).containsExactlyInAnyOrder(3L, 1L, 1L);
    }

    @Test
    void whatEqualsTellsApartStaysApart() {
        List<Object> keys = Arrays.asList(
                1,
                1L,
                "1",
                '1',
                0.0,
                -0.0,
                Double.NaN,
                null,
                Optional.empty(),
                List.of(),
                Set.of(),
                Map.of(),
                new BigDecimal("1.0"),
                BigDecimal.ONE);

        assertThat(bags.of(keys, 2).union(bags.of(keys, 1)).distinct().toList())
                .containsExactlyInAnyOrderElementsOf(keys);
    }

    @Test
    void shortAndLongTextsThatDifferInOneCharacterStayApart() {
        List<String> texts = new ArrayList<>();
        for (int length = 0; length < 20; length++) {
            texts.add("\0".repeat(length));
            for (int at = 0; at < length; at++) {
                for (char other : "\1\u00ff\u0100".toCharArray()) {
                    texts.add("\0".repeat(at) + other + "\0".repeat(length - at - 1));
                }
            }
        }

        assertThat(bags.of(texts, 1)
                        .flatMap(text -> List.of(text, text))
                        .frequencies()
                        .toList())
                .containsExactlyInAnyOrderElementsOf(
                        texts.stream().map(text -> new Pair<>(text, 2L)).toList());
    }

    @Test
    void keysOfOneHashStayApart() {
        // Among so many, some share their 32 bits.
        Bag<Long> numbers = bags.of(List.of(7))
                .mapPartitions(seed -> new Random(7).longs(200_000).boxed());

        assertThat(numbers.distinct().count()).isEqualTo(200_000);
    }

    @Test
    void anIntJoinsALong() {
        assertThat(bags.of(List.of(1, 2))
                        .join(bags.of(List.of(2L, 3L)), n -> n, n -> n)
                        .toList())
                .containsExactly(new Pair<>(2, 2L));
    }

    @Test
    void anIntWithinAKeyJoinsALong() {
        assertThat(bags.of(List.of(1, 2))
                        .join(bags.of(List.of(2L, 3L)), n -> List.of("a", n), n -> List.of("a", n))
                        .toList())
                .containsExactly(new Pair<>(2, 2L));
    }

    @Test
    void arraysOfOneContentAreOneKeyWhateverTheirClassOrTheBitsOfTheirNaN() {
        double otherNaN = Double.longBitsToDouble(0xFFF8000000000000L);
        List<Object> keys =
                List.of(new double[] {Double.NaN}, new double[] {otherNaN}, new String[] {"a"}, new Object[] {"a"});

        assertThat(bags.of(keys, 1).frequencies().map(Pair::second).toList()).containsExactly(2L, 2L);
    }

    /** Else a task that runs again on another worker could sort a record into a second partition, or none. */
    @Test
    void sumsOfDoublesAreTheSameWhateverSpills() {
        List<Double> numbers = new Random(1).doubles(3000).boxed().toList();

        assertThat(Stream.of(1, 3000, 10_000, 1 << 20)
                        .map(bytes -> bags.withSpillBytes(bytes)
                                .of(numbers, 2)
                                .reduceByKey(n -> (int) (n * 50), Double::sum)
                                .toList())
                        .distinct())
                .hasSize(1);
    }

    @Test
    void aKeyWithAnUnknownEqualsIsRefused() {
        assertThat(failureOf(bags.of(List.of("a")).groupBy(text -> List.of(new Name(text)))))
                .hasMessageContaining("KeysTest$Name overrides equals");
        assertThat(failureOf(bags.of(List.of(new StringBuilder())).distinct()))
                .hasMessageContaining("StringBuilder cannot be a key");
    }

    /** Checkpoints of an exchange meet parts that a later build makes. */
    @Test
    void everyJvmAndEveryReleaseDividesAlike() {
        List<Object> keys = Arrays.asList(
                "a", 7L, null, DayOfWeek.MONDAY, new Pair<>(DayOfWeek.FRIDAY, 1), new TreeSet<>(List.of(1, 2)));

        assertThat(session.compute(bags.of(keys, 3).distinct().partitions()))
                .hasToString("[[[1, 2], MONDAY, null], [a, 7], [(FRIDAY, 1)]]");
    }

    @Test
    void aFrequentKeyIsSortedIntoSeveralPartitions() {
        Bag<Integer> sorted =
                bags.of(IntStream.range(0, 8000).boxed().toList(), 8).sortBy(n -> n % 2 * n);

        assertThat(session.compute(sorted.partitions()))
                .hasSize(8)
                .allSatisfy(partition -> assertThat(partition.size()).isBetween(400, 1600));
    }
}
