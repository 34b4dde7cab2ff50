package io.akkord.execution.value.rules;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A map in the order of insertion that ignores the case of its keys. A decoded row of Spring's JdbcTemplate has this class, so its
 * reader does not need Spring. Keys that are not strings are compared as usual.
 */
public final class CaseInsensitiveMap extends AbstractMap<@Nullable Object, @Nullable Object> {

    private final Map<@Nullable Object, Entry<@Nullable Object, @Nullable Object>> byFoldedKey = new LinkedHashMap<>();
    private final boolean lowersKeys;

    /** @param lowersKeys whether every key is stored as its text in lower case, as in Apache Commons Collections */
    public CaseInsensitiveMap(boolean lowersKeys) {
        this.lowersKeys = lowersKeys;
    }

    /** Returns an empty set with the same rule. */
    @SuppressWarnings("unchecked") // The set stores only booleans in its map.
    public static Set<@Nullable Object> newSet() {
        return Collections.newSetFromMap((Map<@Nullable Object, Boolean>) (Map<?, ?>) new CaseInsensitiveMap(false));
    }

    /** Returns whether no two of the keys would be the same key here. */
    public static boolean areDistinct(Set<?> keys) {
        Set<@Nullable Object> distinct = newSet();
        distinct.addAll(keys);
        return distinct.size() == keys.size();
    }

    boolean lowersKeys() {
        return lowersKeys;
    }

    /** Strings are the same here if they are for {@link String#CASE_INSENSITIVE_ORDER}. */
    private @Nullable Object fold(@Nullable Object key) {
        if (key == null || !(lowersKeys || key instanceof String)) {
            return key;
        }
        StringBuilder folded = new StringBuilder();
        key.toString()
                .codePoints()
                .forEach(letter -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(letter))));
        return folded.toString();
    }

    @Override
    public boolean containsKey(@Nullable Object key) {
        return byFoldedKey.containsKey(fold(key));
    }

    @Override
    public @Nullable Object get(@Nullable Object key) {
        return valueOf(byFoldedKey.get(fold(key)));
    }

    /** A key in a new spelling replaces the old one and comes last, as in Spring. */
    @Override
    public @Nullable Object put(@Nullable Object key, @Nullable Object value) {
        Object folded = fold(key);
        Object spelled = lowersKeys ? folded : key;
        Entry<@Nullable Object, @Nullable Object> before = byFoldedKey.get(folded);
        if (before != null && Objects.equals(before.getKey(), spelled)) {
            return before.setValue(value);
        }
        byFoldedKey.remove(folded);
        byFoldedKey.put(folded, new SimpleEntry<>(spelled, value));
        return valueOf(before);
    }

    @Override
    public @Nullable Object remove(@Nullable Object key) {
        return valueOf(byFoldedKey.remove(fold(key)));
    }

    private static @Nullable Object valueOf(@Nullable Entry<@Nullable Object, @Nullable Object> entry) {
        return entry == null ? null : entry.getValue();
    }

    @Override
    public Set<@Nullable Object> keySet() {
        Set<@Nullable Object> keys = super.keySet();
        return new AbstractSet<>() {
            @Override
            public Iterator<@Nullable Object> iterator() {
                return keys.iterator();
            }

            @Override
            public int size() {
                return byFoldedKey.size();
            }

            @Override
            public boolean contains(@Nullable Object key) {
                return containsKey(key);
            }

            @Override
            public boolean remove(@Nullable Object key) {
                return byFoldedKey.remove(fold(key)) != null;
            }
        };
    }

    @Override
    public Set<Entry<@Nullable Object, @Nullable Object>> entrySet() {
        return new AbstractSet<>() {
            @Override
            public Iterator<Entry<@Nullable Object, @Nullable Object>> iterator() {
                return byFoldedKey.values().iterator();
            }

            @Override
            public int size() {
                return byFoldedKey.size();
            }
        };
    }
}
