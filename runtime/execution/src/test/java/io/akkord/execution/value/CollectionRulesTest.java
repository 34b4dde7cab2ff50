package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.OperationRefusedException;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.log.Logged;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import org.junit.jupiter.api.Test;

class CollectionRulesTest {

    private static final Conventions LENIENT = Conventions.LENIENT;

    private final ValueCodec codec =
            new ValueCodec(AllowList.everything(), getClass().getClassLoader()).forGraph(Conventions.DEFAULT);

    static final class Latest extends LinkedHashMap<String, Integer> {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Integer> eldest) {
            return size() > 2;
        }
    }

    static final class Counts extends HashMap<String, Integer> {
        @Override
        public Integer get(Object key) {
            return getOrDefault(key, 0);
        }
    }

    static final class Reply extends HashMap<String, Integer> {
        @Override
        public Integer put(String key, Integer value) {
            return super.put(key, value);
        }

        Integer get(String key, int otherwise) {
            return getOrDefault(key, otherwise);
        }
    }

    static final class View extends AbstractMap<String, Integer> {
        @Override
        public Set<Entry<String, Integer>> entrySet() {
            return Map.of("key", 1).entrySet();
        }

        @Override
        public Integer get(Object key) {
            return key.equals("key") ? 1 : null;
        }
    }

    static final class Lazy extends HashMap<Object, Integer> {
        @Override
        public Integer get(Object key) {
            return computeIfAbsent(key, any -> 0);
        }
    }

    static class Bounded extends AbstractMap<String, Integer> {
        private final Latest inside = new Latest();

        @Override
        public Set<Entry<String, Integer>> entrySet() {
            return inside.entrySet();
        }

        @Override
        public Integer put(String key, Integer value) {
            return inside.put(key, value);
        }
    }

    static final class Defaulting extends Bounded {
        @Override
        public Integer get(Object key) {
            return containsKey(key) ? super.get(key) : Integer.valueOf(0);
        }
    }

    static final class Holder {
        Map<String, Integer> map;
    }

    static final class Cache {
        Latest latest;
    }

    record Concurrent(ConcurrentSkipListMap<String, Integer> map) {}

    @SuppressWarnings("unchecked")
    private <T> T sent(T value) {
        byte[] bytes = codec.encode(value);
        T decoded = (T) codec.decode(bytes);
        assertThat(codec.encode(decoded)).isEqualTo(bytes);
        return decoded;
    }

    private static <M extends Map<String, Integer>> M filled(M map) {
        map.put("Amount", 1);
        map.put("Count", 2);
        return map;
    }

    private static Holder holding(Map<String, Integer> map) {
        Holder holder = new Holder();
        holder.map = map;
        return holder;
    }

    private static Map<String, Integer> ignoringCase() {
        return Collections.unmodifiableMap(filled(new TreeMap<>(String.CASE_INSENSITIVE_ORDER)));
    }

    @Test
    void aWrappedMapThatIgnoresCaseStillDoes() {
        for (Map<String, Integer> map : List.of(sent(ignoringCase()), sent(holding(ignoringCase())).map)) {
            assertThat(map.get("AMOUNT")).isEqualTo(1);
            assertThat(map.put("amount", 3)).isEqualTo(1);
            assertThat(map.keySet()).containsExactly("Count", "amount");
            assertThat(map.remove("COUNT")).isEqualTo(2);
        }
    }

    @Test
    void aWrappedSetThatIgnoresCaseStillDoes() {
        Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        names.add("Ada");

        assertThat(sent(Collections.unmodifiableSet(names)).contains("ADA")).isTrue();
    }

    @Test
    void keysThatDifferOnlyInCaseStayApart() {
        Map<String, Integer> both = Collections.unmodifiableMap(new TreeMap<>(Map.of("A", 1, "a", 2)));

        assertThat(sent(both)).isEqualTo(both);
    }

    @Test
    @SuppressWarnings("unchecked")
    void anOrderByAccessIsKeptAndIsNotDisturbedByEncoding() {
        Map<String, Integer> recent = filled(new LinkedHashMap<>(4, 0.75f, true));
        Map<String, Integer> empty = sent(new LinkedHashMap<>(4, 0.75f, true));

        for (Map<String, Integer> map : List.of(
                sent(recent),
                sent(holding(recent)).map,
                (Map<String, Integer>) codec.copy(recent),
                filled(empty),
                recent)) {
            assertThat(map.keySet()).containsExactly("Amount", "Count");
            assertThat(map.get("Amount")).isEqualTo(1);
            assertThat(map.keySet()).containsExactly("Count", "Amount");
        }
    }

    @Test
    void propertiesKeepTheirDefaults() {
        Properties defaults = new Properties();
        defaults.putAll(Map.of("host", "db", "port", "1"));
        Properties given = new Properties(defaults);
        given.setProperty("port", "2");

        Properties received = sent(given);

        assertThat(received.getProperty("host")).isEqualTo("db");
        assertThat(received.remove("port")).isEqualTo("2");
        assertThat(received.getProperty("port")).isEqualTo("1");
    }

    @Test
    void aSortedMapStaysSortedWhateverItIsDeclaredAs() {
        Concurrent reversed = new Concurrent(filled(new ConcurrentSkipListMap<>(Comparator.reverseOrder())));

        assertThat(sent(reversed).map().keySet()).containsExactly("Count", "Amount");
        assertThat(sent(holding(filled(new TreeMap<>()))).map).isInstanceOf(SortedMap.class);
    }

    @Test
    void rulesThatCannotBeKeptAreRefusedByTheirCause() {
        assertRefused(new Latest(), "it removes old entries");
        assertRefused(holding(new Latest()), ".map: " + Latest.class.getName());
        assertRefused(new Counts(), "it overrides get");
        assertRefused(holding(filled(new IdentityHashMap<>())), "identity");
        assertRefused(Collections.synchronizedMap(new IdentityHashMap<>()), "identity");
        assertRefused(Collections.newSetFromMap(new IdentityHashMap<>()), "identity");
    }

    @Test
    void defaultsAreFoundBehindAWrapperAndInAnOwnMap() {
        Lazy lazy = new Lazy();

        assertRefused(Collections.unmodifiableMap(new Counts()), "does not contain");
        assertRefused(holding(Collections.synchronizedMap(new Counts())), "does not contain");
        assertRefused(new Defaulting(), "does not contain");
        assertRefused(Collections.synchronizedMap(lazy), "does not contain");
        assertThat(lazy).isEmpty();
    }

    @Test
    void aCollectionThatMayHideARuleIsWarnedOfOnce() {
        List<Object> harmless = List.of(
                Collections.synchronizedMap(filled(new HashMap<>())),
                Collections.unmodifiableMap(filled(new LinkedHashMap<>())),
                Collections.unmodifiableMap(filled(new TreeMap<>())),
                Collections.singletonMap("key", 1),
                System.getenv());
        assertThat(Logged.during(() -> codec.encode(harmless))).isEmpty();

        for (Object value : List.of(
                Collections.synchronizedMap(new Latest()),
                holding(Collections.checkedMap(new Latest(), String.class, Integer.class)),
                new Bounded())) {
            assertThat(Logged.during(() -> codec.encode(List.of(value, value))))
                    .singleElement()
                    .asString()
                    .contains("eviction");
        }
    }

    private void assertRefused(Object value, String cause) {
        assertThatThrownBy(() -> codec.encode(value))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void aFieldThatIsDeclaredWithItsOwnMapClassKeepsThatClass() {
        Cache cache = new Cache();
        cache.latest = filled(new Latest());

        Latest received = sent(cache).latest;
        received.put("Size", 3);

        assertThat(received.keySet()).containsExactly("Count", "Size");
    }

    @Test
    void subclassesAndWrappersWithoutRulesHaveTheBytesOfTheReleases() {
        List<Object> plain = List.of(
                filled(new Reply()),
                new View(),
                filled(new LinkedHashMap<>() {}),
                new ArrayList<>(List.of(1)) {},
                Collections.unmodifiableMap(filled(new HashMap<>())),
                Collections.singleton("key"),
                holding(filled(new LinkedHashMap<>())));

        assertThat(codec.encode(plain)).isEqualTo(codec.forGraph(LENIENT).encode(plain));
    }

    @Test
    void olderGraphsGetTheElementsAsTheyDidBefore() {
        ValueCodec older = codec.forGraph(LENIENT);
        byte[] plain = older.encode(filled(new LinkedHashMap<>()));

        assertThat(older.encode(ignoringCase())).isEqualTo(plain);
        assertThat(older.encode(filled(new Latest()))).isEqualTo(plain);
        assertThat(older.encode(filled(new LinkedHashMap<>(4, 0.75f, true)))).isEqualTo(plain);
    }
}
