package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.execution.value.shared.SharedMap;
import io.akkord.execution.value.shared.SharedSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Copies that share a table do what ordinary ones do, and nobody sees what another one does. */
class SharedCollectionsTest {

    private static final int RUNS = 400;
    private static final long FIRST_SEED = 20260301;

    private static Map<Object, Object> entries(Random random) {
        Map<Object, Object> entries = new HashMap<>();
        for (int i = random.nextInt(12); i > 0; i--) {
            entries.put(random.nextInt(15), random.nextInt(4) == 0 ? null : random.nextInt(9));
        }
        return entries;
    }

    /** One of the things that can be done to a map; what it gave, in a form that can be compared. */
    private static Object step(Map<Object, Object> map, Random random) {
        Object key = random.nextInt(15);
        Object value = random.nextInt(9);
        return switch (random.nextInt(22)) {
            case 0 -> map.put(key, value);
            case 1 -> map.remove(key);
            case 2 -> map.get(key);
            case 3 -> map.containsKey(key);
            case 4 -> map.containsValue(value);
            case 5 -> map.merge(key, value, (a, b) -> (Integer) a + (Integer) b);
            case 6 -> map.computeIfAbsent(key, k -> value);
            case 7 -> map.computeIfPresent(key, (k, v) -> null);
            case 8 -> map.compute(key, (k, v) -> v == null ? value : null);
            case 9 -> map.keySet().removeIf(each -> (Integer) each > 10);
            case 10 -> map.values().removeIf(each -> each == null);
            case 11 -> {
                map.entrySet().forEach(entry -> entry.setValue(1));
                yield map.size();
            }
            case 12 -> {
                map.replaceAll((k, v) -> k);
                yield map.hashCode();
            }
            case 13 -> map.replace(key, value);
            case 14 -> map.replace(key, value, 3);
            case 15 -> map.remove(key, value);
            case 16 -> map.putIfAbsent(key, value);
            case 17 -> {
                map.putAll(Map.of(1, 1, 2, 2));
                yield map.isEmpty();
            }
            case 18 -> map.getOrDefault(key, -1);
            case 19 -> {
                if (random.nextInt(5) == 0) {
                    map.clear();
                }
                yield map.size();
            }
            case 20 -> {
                Set<Object> seen = new HashSet<>();
                map.forEach((k, v) -> seen.add(k));
                yield seen;
            }
            default -> new HashMap<>(map);
        };
    }

    @Test
    void aMapThatSharesItsEntriesDoesWhatAHashMapDoes() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
            Map<Object, Object> given = entries(new Random(seed));
            Map<Object, Object> expected = new HashMap<>(given);
            SharedMap other = new SharedMap(new HashMap<>(given));
            Map<Object, Object> shared = other.copy();
            Random once = new Random(seed);
            Random again = new Random(seed);
            for (int i = 0; i < 12; i++) {
                assertThat(step(shared, once)).as("seed %d, step %d", seed, i).isEqualTo(step(expected, again));
                assertThat(shared).as("seed %d, step %d", seed, i).hasSameSizeAs(expected);
            }
            assertThat(shared).isEqualTo(expected).hasSameHashCodeAs(expected);
            assertThat(expected).isEqualTo(shared);
            assertThat(other).as("seed %d: the other copy", seed).isEqualTo(given);
        }
    }

    @Test
    void aSetThatSharesItsElementsDoesWhatAHashSetDoes() {
        for (long seed = FIRST_SEED; seed < FIRST_SEED + RUNS; seed++) {
            Set<Object> given = new HashSet<>(entries(new Random(seed)).keySet());
            Set<Object> expected = new HashSet<>(given);
            SharedSet other = new SharedSet(new HashSet<>(given));
            Set<Object> shared = other.copy();
            Random random = new Random(seed);
            for (int i = 0; i < 8; i++) {
                Object element = random.nextInt(15);
                switch (random.nextInt(6)) {
                    case 0 -> assertThat(shared.add(element)).isEqualTo(expected.add(element));
                    case 1 -> assertThat(shared.remove(element)).isEqualTo(expected.remove(element));
                    case 2 -> assertThat(shared.contains(element)).isEqualTo(expected.contains(element));
                    case 3 ->
                        assertThat(shared.retainAll(List.of(1, 2, 3, 4, element)))
                                .isEqualTo(expected.retainAll(List.of(1, 2, 3, 4, element)));
                    case 4 ->
                        assertThat(shared.stream()
                                        .mapToInt(each -> (Integer) each)
                                        .sum())
                                .isEqualTo(expected.stream()
                                        .mapToInt(each -> (Integer) each)
                                        .sum());
                    default -> assertThat(shared.toArray()).containsExactlyInAnyOrder(expected.toArray());
                }
            }
            assertThat(shared).as("seed %d", seed).isEqualTo(expected).hasSameHashCodeAs(expected);
            assertThat(other).as("seed %d: the other copy", seed).isEqualTo(given);
        }
    }
}
