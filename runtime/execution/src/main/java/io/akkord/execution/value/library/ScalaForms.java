package io.akkord.execution.value.library;

import io.akkord.execution.value.type.Unencodable;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stores the values of the library of Scala 2.13 and 3 as those of the JDK. Sets and maps that promise no order become hash tables,
 * so that equal ones have equal bytes.
 */
final class ScalaForms {

    private static final String COLLECTION = "scala.collection.";
    private static final String IMMUTABLE = "scala\\.collection\\.immutable\\.";
    private static final String CONVERTERS = "scala.jdk.javaapi.CollectionConverters";
    private static final String ARRAY = COLLECTION + "immutable.ArraySeq";
    private static final String RANGE = COLLECTION + "immutable.Range";
    private static final String DECIMAL = "scala.math.BigDecimal";
    private static final String INTEGER = "scala.math.BigInt";

    /** The first one that matches is chosen. */
    static final List<LibraryForm> ALL = Stream.of(
                    Stream.of("List", "Vector", "Queue", "ListSet").map(name -> sequence("immutable." + name)),
                    Stream.of("ArrayBuffer", "ListBuffer", "LinkedHashSet", "Queue", "Stack", "ArrayDeque")
                            .map(name -> sequence("mutable." + name)),
                    Stream.of(LibraryForm.of(
                            ARRAY,
                            Object.class,
                            (calls, value) -> calls.on(value, ARRAY, "unsafeArray"),
                            (calls, array) -> calls.on(
                                    calls.constant(ARRAY + "$", "MODULE$"), ARRAY + "$", "unsafeWrapArray", array))),
                    Stream.of("immutable.ListMap", "immutable.VectorMap", "mutable.LinkedHashMap")
                            .map(name -> map(name, false)),
                    Stream.of("immutable.", "mutable.")
                            .flatMap(kind -> Stream.of(
                                    set(kind + "HashSet"),
                                    map(kind + "HashMap", true),
                                    sorted(kind + "TreeSet"),
                                    sorted(kind + "TreeMap"))),
                    IntStream.rangeClosed(1, 22).mapToObj(size -> product("scala.Tuple" + size)),
                    Stream.of("scala.Some", "scala.util.Left", "scala.util.Right")
                            .map(ScalaForms::product),
                    Stream.of(
                            set("immutable.Set")
                                    .forClasses(IMMUTABLE + "(Set\\$(Set\\d|EmptySet\\$)|MapOps\\$ImmutableKeySet)"),
                            map("immutable.Map", true).forClasses(IMMUTABLE + "Map\\$(Map\\d|EmptyMap\\$)"),
                            LibraryForm.of(RANGE, List.class, ScalaForms::storeRange, ScalaForms::restoreRange),
                            LibraryForm.of(DECIMAL, List.class, ScalaForms::storeDecimal, ScalaForms::restoreDecimal),
                            LibraryForm.of(
                                    INTEGER,
                                    BigInteger.class,
                                    (calls, value) -> (BigInteger) calls.on(value, INTEGER, "bigInteger"),
                                    (calls, stored) -> calls.create(INTEGER, stored))))
            .<LibraryForm>flatMap(forms -> forms)
            .toList();

    private ScalaForms() {}

    private static LibraryForm sequence(String name) {
        return LibraryForm.of(
                COLLECTION + name, List.class, ScalaForms::elements, (calls, stored) -> from(calls, name, stored));
    }

    private static LibraryForm set(String name) {
        return LibraryForm.of(
                COLLECTION + name,
                Set.class,
                (calls, value) -> {
                    List<?> elements = elements(calls, value);
                    Set<?> set = new HashSet<>(elements);
                    requireDistinct(value, elements.size(), set.size());
                    return set;
                },
                (calls, stored) -> from(calls, name, stored));
    }

    private static LibraryForm map(String name, boolean isHashed) {
        return LibraryForm.of(
                COLLECTION + name,
                Map.class,
                (calls, value) -> entries(calls, value, isHashed ? new HashMap<>() : new LinkedHashMap<>()),
                (calls, stored) -> from(calls, name, pairs(calls, stored)));
    }

    private static Map<?, ?> entries(Calls calls, Object map, Map<Object, Object> entries) {
        List<?> pairs = elements(calls, map);
        pairs.forEach(pair -> entries.put(calls.on(pair, "scala.Tuple2", "_1"), calls.on(pair, "scala.Tuple2", "_2")));
        requireDistinct(map, pairs.size(), entries.size());
        return entries;
    }

    private static List<?> pairs(Calls calls, Map<?, ?> entries) {
        return entries.entrySet().stream()
                .map(entry -> calls.create("scala.Tuple2", entry.getKey(), entry.getValue()))
                .toList();
    }

    private static void requireDistinct(Object collection, int inScala, int inJava) {
        if (inScala != inJava) {
            throw new Unencodable(
                    collection.getClass().getName()
                            + " cannot be encoded, because it has several keys that are equal in Java, such as NaN; pass a List");
        }
    }

    private static LibraryForm sorted(String name) {
        return LibraryForm.of(
                COLLECTION + name,
                List.class,
                (calls, value) -> Calls.list(calls.on(value, COLLECTION + name, "ordering"), elements(calls, value)),
                (calls, stored) -> from(calls, name, (List<?>) stored.get(1), stored.get(0)));
    }

    private static LibraryForm product(String name) {
        return LibraryForm.of(
                name,
                List.class,
                (calls, value) -> IntStream.range(0, (Integer) calls.on(value, "scala.Product", "productArity"))
                        .mapToObj(place -> calls.on(value, "scala.Product", "productElement", place))
                        .toList(),
                (calls, stored) -> calls.create(name, stored.toArray()));
    }

    private static List<?> elements(Calls calls, Object collection) {
        return new ArrayList<>((Collection<?>) calls.of(CONVERTERS, "asJavaCollection", collection));
    }

    /** Calls the companion object of a collection. */
    private static Object from(Calls calls, String name, Collection<?> elements, Object... implicits) {
        String companion = COLLECTION + name + "$";
        Object[] arguments = Stream.concat(
                        Stream.of(calls.of(CONVERTERS, "asScala", elements.iterator())), Stream.of(implicits))
                .toArray();
        return calls.on(calls.constant(companion, "MODULE$"), companion, "from", arguments);
    }

    private static List<?> storeRange(Calls calls, Object range) {
        return Stream.of("isInclusive", "start", "end", "step")
                .map(member -> calls.on(range, RANGE, member))
                .toList();
    }

    private static Object restoreRange(Calls calls, List<?> stored) {
        return calls.create(
                RANGE + ((Boolean) stored.get(0) ? "$Inclusive" : "$Exclusive"),
                stored.subList(1, stored.size()).toArray());
    }

    private static List<?> storeDecimal(Calls calls, Object value) {
        return Calls.list(
                calls.on(value, DECIMAL, "bigDecimal"),
                calls.on(value, DECIMAL, "mc").toString());
    }

    private static Object restoreDecimal(Calls calls, List<?> stored) {
        return calls.create(DECIMAL, stored.get(0), new MathContext((String) stored.get(1)));
    }
}
