package io.akkord.execution.value.library;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Stores Guava's collections as those of the JDK. The ones that are hash tables become such, so that equal ones have equal bytes. */
final class GuavaForms {

    private static final String COLLECT = "com.google.common.collect.";
    private static final String OPTIONAL = "com.google.common.base.Optional";
    private static final String MULTIMAP = COLLECT + "Multimap";
    private static final String MULTISET = COLLECT + "Multiset";
    private static final String RANGE = COLLECT + "Range";

    /** The first one that matches is chosen. */
    @SuppressWarnings("unchecked") // The elements are only copied.
    static final List<LibraryForm> ALL = List.of(
            standard("ImmutableList", "copyOf", list -> new ArrayList<>((List<?>) list)),
            standard("ImmutableSortedSet", "copyOfSorted", set -> new TreeSet<>((SortedSet<Object>) set)),
            standard("ImmutableSet", "copyOf", set -> new LinkedHashSet<>((Set<?>) set)),
            standard("ImmutableSortedMap", "copyOfSorted", map -> new TreeMap<>((SortedMap<Object, Object>) map)),
            standard("ImmutableBiMap", "copyOf", map -> new LinkedHashMap<>((Map<?, ?>) map)),
            standard("ImmutableMap", "copyOf", map -> new LinkedHashMap<>((Map<?, ?>) map)),
            standard("HashBiMap", "create", map -> new LinkedHashMap<>((Map<?, ?>) map)),
            hashedMultimap("ArrayListMultimap", ArrayList::new),
            hashedMultimap("HashMultimap", HashSet::new),
            orderedMultimap("LinkedListMultimap"),
            orderedMultimap("LinkedHashMultimap"),
            orderedMultimap("ImmutableListMultimap"),
            orderedMultimap("ImmutableSetMultimap"),
            LibraryForm.of(COLLECT + "TreeMultimap", List.class, GuavaForms::storeSorted, GuavaForms::restoreSorted),
            multiset("HashMultiset"),
            multiset("LinkedHashMultiset"),
            multiset("TreeMultiset"),
            multiset("ImmutableSortedMultiset"),
            multiset("ImmutableMultiset"),
            table("HashBasedTable"),
            table("ImmutableTable"),
            LibraryForm.of(RANGE, List.class, GuavaForms::storeRange, GuavaForms::restoreRange),
            rangeSet("ImmutableRangeSet", "copyOf"),
            rangeSet("TreeRangeSet", "create"),
            constant("NaturalOrdering", GuavaForms::natural),
            constant("ReverseNaturalOrdering", calls -> calls.on(natural(calls), COLLECT + "Ordering", "reverse")),
            new LibraryForm(
                    OPTIONAL,
                    OPTIONAL.replace(".", "\\."),
                    (calls, value) -> Optional.ofNullable(calls.on(value, OPTIONAL, "orNull")),
                    (calls, stored) -> calls.of(
                            OPTIONAL,
                            "fromNullable",
                            stored instanceof Optional<?> value ? value.orElse(null) : null)));

    private GuavaForms() {}

    /** A process without Guava gets the standard collection, which is equal to Guava's. */
    private static LibraryForm standard(String name, String factory, Function<Object, Object> copy) {
        return LibraryForm.of(COLLECT + name, Object.class, (calls, value) -> copy.apply(value), (calls, stored) -> {
            try {
                return calls.of(COLLECT + name, factory, stored);
            } catch (TypeNotPresentException withoutGuava) {
                return stored;
            }
        });
    }

    private static LibraryForm hashedMultimap(String name, Function<Collection<?>, Object> copy) {
        BiFunction<Calls, Object, Map<?, ?>> store = (calls, value) -> {
            Map<Object, Object> groups = new HashMap<>();
            ((Map<?, ?>) calls.on(value, MULTIMAP, "asMap"))
                    .forEach((key, values) -> groups.put(key, copy.apply((Collection<?>) values)));
            return groups;
        };
        return LibraryForm.of(COLLECT + name, Map.class, store, (calls, stored) -> {
            Object multimap = calls.of(COLLECT + name, "create");
            ((Map<?, ?>) stored).forEach((key, values) -> calls.on(multimap, MULTIMAP, "putAll", key, values));
            return multimap;
        });
    }

    private static LibraryForm orderedMultimap(String name) {
        return LibraryForm.of(COLLECT + name, List.class, GuavaForms::entries, (calls, entries) -> {
            boolean isImmutable = name.startsWith("Immutable");
            Object multimap = calls.of(COLLECT + (isImmutable ? "LinkedListMultimap" : name), "create");
            fill(calls, multimap, entries);
            return isImmutable ? calls.of(COLLECT + name, "copyOf", multimap) : multimap;
        });
    }

    private static List<?> entries(Calls calls, Object multimap) {
        return ((Collection<?>) calls.on(multimap, MULTIMAP, "entries"))
                .stream()
                        .map(entry -> (Map.Entry<?, ?>) entry)
                        .map(entry -> Calls.list(entry.getKey(), entry.getValue()))
                        .toList();
    }

    private static Object fill(Calls calls, Object multimap, List<?> entries) {
        entries.forEach(entry -> calls.on(multimap, MULTIMAP, "put", ((List<?>) entry).toArray()));
        return multimap;
    }

    private static List<?> storeSorted(Calls calls, Object multimap) {
        return Calls.list(
                calls.on(multimap, COLLECT + "TreeMultimap", "keyComparator"),
                calls.on(multimap, COLLECT + "TreeMultimap", "valueComparator"),
                entries(calls, multimap));
    }

    private static Object restoreSorted(Calls calls, List<?> stored) {
        Object multimap = calls.of(COLLECT + "TreeMultimap", "create", stored.get(0), stored.get(1));
        return fill(calls, multimap, (List<?>) stored.get(2));
    }

    private static LibraryForm multiset(String name) {
        return LibraryForm.of(
                COLLECT + name,
                Map.class,
                (calls, value) -> counts(calls, value, name),
                (calls, counts) -> restoreMultiset(calls, name, counts));
    }

    @SuppressWarnings("unchecked") // The comparator gets only the elements that it had.
    private static Map<?, ?> counts(Calls calls, Object multiset, String name) {
        Set<?> elements = (Set<?>) calls.on(multiset, MULTISET, "elementSet");
        Map<Object, Object> counts = elements instanceof SortedSet<?> sorted
                ? new TreeMap<>(((SortedSet<Object>) sorted).comparator())
                : name.equals("HashMultiset") ? new HashMap<>() : new LinkedHashMap<>();
        elements.forEach(element -> counts.put(element, calls.on(multiset, MULTISET, "count", element)));
        return counts;
    }

    private static Object restoreMultiset(Calls calls, String name, Map<?, ?> counts) {
        boolean isImmutable = name.startsWith("Immutable");
        Object multiset = counts instanceof SortedMap<?, ?> sorted
                ? calls.of(COLLECT + "TreeMultiset", "create", sorted.comparator())
                : calls.of(COLLECT + (isImmutable ? "LinkedHashMultiset" : name), "create");
        counts.forEach((element, count) -> calls.on(multiset, MULTISET, "add", element, count));
        return isImmutable
                ? calls.of(COLLECT + name, counts instanceof SortedMap<?, ?> ? "copyOfSorted" : "copyOf", multiset)
                : multiset;
    }

    private static LibraryForm table(String name) {
        String cell = COLLECT + "Table$Cell";
        BiFunction<Calls, Object, List<?>> store =
                (calls, table) -> ((Set<?>) calls.on(table, COLLECT + "Table", "cellSet"))
                        .stream()
                                .map(each -> Calls.list(
                                        calls.on(each, cell, "getRowKey"),
                                        calls.on(each, cell, "getColumnKey"),
                                        calls.on(each, cell, "getValue")))
                                .toList();
        return LibraryForm.of(COLLECT + name, List.class, store, (calls, cells) -> {
            boolean isImmutable = name.startsWith("Immutable");
            String target = COLLECT + name + (isImmutable ? "$Builder" : "");
            Object table = calls.of(COLLECT + name, isImmutable ? "builder" : "create");
            ((List<?>) cells).forEach(each -> calls.on(table, target, "put", ((List<?>) each).toArray()));
            return isImmutable ? calls.on(table, target, "build") : table;
        });
    }

    /** Each end is its point and the name of its kind, or two nulls if there is none. */
    private static List<?> storeRange(Calls calls, Object range) {
        List<@Nullable Object> ends = new ArrayList<>();
        for (String end : List.of("Lower", "Upper")) {
            boolean isBound = (Boolean) calls.on(range, RANGE, "has" + end + "Bound");
            String prefix = end.equals("Lower") ? "lower" : "upper";
            ends.add(isBound ? calls.on(range, RANGE, prefix + "Endpoint") : null);
            ends.add(isBound ? ((Enum<?>) calls.on(range, RANGE, prefix + "BoundType")).name() : null);
        }
        return ends;
    }

    private static Object restoreRange(Calls calls, List<?> ends) {
        Object lower = ends.get(1) instanceof String kind ? calls.constant(COLLECT + "BoundType", kind) : null;
        Object upper = ends.get(3) instanceof String kind ? calls.constant(COLLECT + "BoundType", kind) : null;
        if (lower == null) {
            return upper == null ? calls.of(RANGE, "all") : calls.of(RANGE, "upTo", ends.get(2), upper);
        }
        return upper == null
                ? calls.of(RANGE, "downTo", ends.get(0), lower)
                : calls.of(RANGE, "range", ends.get(0), lower, ends.get(2), upper);
    }

    private static LibraryForm rangeSet(String name, String factory) {
        return LibraryForm.of(
                COLLECT + name,
                List.class,
                (calls, set) -> new ArrayList<>((Set<?>) calls.on(set, COLLECT + "RangeSet", "asRanges")),
                (calls, ranges) -> calls.of(COLLECT + name, factory, ranges));
    }

    private static LibraryForm constant(String name, Function<Calls, Object> instance) {
        return LibraryForm.of(COLLECT + name, String.class, (calls, any) -> "", (calls, any) -> instance.apply(calls));
    }

    private static Object natural(Calls calls) {
        return calls.of(COLLECT + "Ordering", "natural");
    }
}
