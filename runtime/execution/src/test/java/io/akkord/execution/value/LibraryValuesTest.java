package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashBiMap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableRangeSet;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.Multimap;
import com.google.common.collect.Range;
import com.google.common.collect.TreeMultimap;
import com.google.common.collect.TreeMultiset;
import com.google.common.collect.TreeRangeSet;
import com.google.protobuf.ByteString;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.FieldMask;
import com.google.protobuf.Struct;
import com.google.protobuf.Timestamp;
import com.google.protobuf.Value;
import io.akkord.api.OperationRefusedException;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.Tuple2;
import scala.Tuple3;
import scala.collection.immutable.Map$;
import scala.collection.mutable.Buffer;
import scala.jdk.javaapi.CollectionConverters;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

class LibraryValuesTest {

    private static final Conventions LENIENT = Conventions.LENIENT;

    private static final ClassLoader LOADER = LibraryValuesTest.class.getClassLoader();

    /** No class of a library is on its list. */
    private final ValueCodec codec = new ValueCodec(AllowList.of(List.of(LibraryValuesTest.class.getName())), LOADER)
            .forGraph(Conventions.DEFAULT);

    private final ValueCodec released = new ValueCodec(AllowList.everything(), LOADER).forGraph(LENIENT);

    record Basket(ImmutableList<String> items) {}

    record Holder(Object value) {}

    static final class Bean {
        Object value;
    }

    /** Has the shape of Scala's {@code case object Red extends Color("red")}. */
    public static final class Red$ {
        public static final Red$ MODULE$ = new Red$();
        private final String name = String.valueOf("red");
    }

    private static Stream<Object> guava() {
        Multimap<String, Integer> pairs = LinkedListMultimap.create();
        pairs.put("b", 2);
        pairs.put("a", 3);
        pairs.put("b", 1);
        List<String> words = List.of("b", "a", "b");
        return Stream.of(
                ImmutableList.of(),
                ImmutableList.of("b", "a").reverse(),
                ImmutableSet.of("b", "a"),
                ImmutableSortedSet.of("b", "a"),
                ImmutableSortedSet.copyOf(Comparator.<String>reverseOrder(), words),
                ImmutableMap.of("b", ImmutableList.of(1), "a", ImmutableList.of()),
                ImmutableSortedMap.<String, Integer>reverseOrder()
                        .put("a", 1)
                        .put("b", 2)
                        .build(),
                ImmutableBiMap.of("b", 1, "a", 2),
                HashBiMap.create(Map.of("a", 1)),
                pairs,
                ArrayListMultimap.create(pairs),
                HashMultimap.create(pairs),
                LinkedHashMultimap.create(pairs),
                TreeMultimap.create(pairs),
                ImmutableListMultimap.copyOf(pairs),
                ImmutableSetMultimap.copyOf(pairs),
                HashMultiset.create(words),
                LinkedHashMultiset.create(words),
                TreeMultiset.create(words),
                ImmutableMultiset.copyOf(words),
                ImmutableSortedMultiset.copyOf(words),
                ImmutableTable.of("row", "column", 1),
                HashBasedTable.create(ImmutableTable.of("row", "column", 1)),
                Range.all(),
                Range.atLeast(3),
                Range.lessThan("x"),
                Range.openClosed(1L, 2L),
                ImmutableRangeSet.of(Range.atMost(3)),
                TreeRangeSet.create(List.of(Range.atLeast(3))),
                com.google.common.base.Optional.absent(),
                com.google.common.base.Optional.of(Range.atLeast(1)));
    }

    private static Stream<Object> scala() {
        Buffer<Integer> many =
                CollectionConverters.asScala(IntStream.range(0, 2_000).boxed().toList());
        Buffer<Tuple2<String, Integer>> pairs =
                CollectionConverters.asScala(List.of(new Tuple2<>("a", 1), new Tuple2<>("b", 2)));
        return Stream.of(
                many.toList(),
                many.toList().take(0),
                many.toVector(),
                many.toSet(),
                many.toList().take(2).toSet(),
                many.toList().take(0).toSet(),
                Map$.MODULE$.from(pairs),
                Map$.MODULE$.from(pairs).keySet(),
                Map$.MODULE$.empty(),
                scala.collection.immutable.HashMap.from(pairs),
                scala.collection.immutable.ListMap.from(pairs),
                scala.collection.immutable.VectorMap.from(pairs),
                scala.collection.immutable.TreeMap$.MODULE$.from(pairs, scala.math.Ordering.String$.MODULE$),
                scala.collection.immutable.Queue.from(many),
                scala.collection.immutable.ArraySeq.unsafeWrapArray(new int[] {1, 2}),
                scala.collection.immutable.Range$.MODULE$.inclusive(1, 9, 2),
                scala.collection.mutable.ArrayBuffer.from(many),
                scala.collection.mutable.ListBuffer.from(many),
                scala.collection.mutable.Stack.from(many),
                scala.collection.mutable.Queue.from(many),
                scala.collection.mutable.HashMap.from(pairs),
                scala.collection.mutable.LinkedHashMap.from(pairs),
                Option.empty(),
                Option.apply(Option.empty()),
                new scala.util.Left<>("no"),
                new Tuple3<>(1, null, "a"),
                scala.math.BigDecimal.exact("1.50"),
                scala.math.BigInt.apply(7),
                Red$.MODULE$);
    }

    private static ObjectNode tree() {
        ObjectNode tree = JsonNodeFactory.instance.objectNode().put("z", 1L).put("text", "x");
        tree.putArray("a")
                .add(1)
                .add(2.5f)
                .add(new BigDecimal("1.50"))
                .addNull()
                .add(true)
                .add(new byte[] {1});
        return tree;
    }

    private static Struct struct(String... names) {
        Struct.Builder struct = Struct.newBuilder();
        Stream.of(names)
                .forEach(name -> struct.putFields(
                        name, Value.newBuilder().setStringValue(name).build()));
        return struct.build();
    }

    private static Stream<Object> all() {
        Stream<Object> others = Stream.of(
                tree(),
                JsonNodeFactory.instance.missingNode(),
                JsonNodeFactory.instance.nullNode(),
                struct("b", "a"),
                FieldMask.newBuilder().addPaths("a").build(),
                Timestamp.getDefaultInstance(),
                ByteString.copyFromUtf8("bytes"));
        return Stream.of(guava(), scala(), others).flatMap(values -> values);
    }

    @Test
    void eachValueComesBackEqualAloneAndInsideOthers() {
        assertThat(all()).allSatisfy(value -> {
            byte[] bytes = codec.encode(value);
            Object copy = codec.decode(bytes);
            Bean bean = new Bean();
            bean.value = value;

            assertThat(value.equals(copy)).as("%s", value.getClass()).isTrue();
            assertThat(codec.encode(copy)).isEqualTo(bytes);
            assertThat(codec.decode(codec.encode(new Holder(value)))).isEqualTo(new Holder(value));
            assertThat(value.equals(((Bean) codec.decode(codec.encode(bean))).value))
                    .isTrue();
            assertThat(codec.decodeWithoutClasses(bytes)).isNotNull();
        });
    }

    @Test
    void guavasCollectionsKeepTheirKindAndTheirOrder() {
        assertThat(guava())
                .allSatisfy(value -> assertThat(codec.copy(value).toString()).isEqualTo(value.toString()));
        assertThat(codec.copy(ImmutableList.of(1))).isInstanceOf(ImmutableList.class);
    }

    @Test
    void equalValuesWithoutAnOrderHaveEqualBytes() {
        Buffer<String> letters = CollectionConverters.asScala(List.of("a", "b"));

        assertThat(codec.encode(struct("a", "b"))).isEqualTo(codec.encode(struct("b", "a")));
        assertThat(codec.encode(letters.toSet()))
                .isEqualTo(codec.encode(letters.toList().reverse().toSet()));
        assertThat(codec.encode(HashMultiset.create(List.of("Aa", "BB"))))
                .isEqualTo(codec.encode(HashMultiset.create(List.of("BB", "Aa"))));
    }

    @Test
    void aKeyHasTheBytesOfAnEqualStandardList() {
        assertThat(codec.encodeKey(ImmutableList.of("a"))).isEqualTo(released.encode(List.of("a")));
    }

    @Test
    void anOlderGraphKeepsItsFormatsAndReadsThemCorrectly() {
        assertThat(released.encode(ImmutableList.of("a"))).isEqualTo(released.encode(new ArrayList<>(List.of("a"))));
        for (Object value : List.of(new Basket(ImmutableList.of("a")), Range.atLeast(3), Red$.MODULE$)) {
            assertThat(released.decode(released.encode(value))).isEqualTo(value);
        }
        assertThatThrownBy(() -> released.encode(Option.empty())).hasMessageContaining("submit a new graph");
    }

    @Test
    void aSharedValueGetsANewFormatOnlyIfItNeedsOne() {
        ValueCodec shared = codec.forSharedValues();

        assertThat(shared.encode(ImmutableList.of("a"))).isEqualTo(released.encode(List.of("a")));
        assertThat(all()).allMatch(value -> value.equals(shared.decode(shared.encode(value))));
    }

    @Test
    void whatALibraryCannotRestoreIsRefused() {
        for (Object value : List.of(
                DynamicMessage.newBuilder(struct("a")).build(), JsonNodeFactory.instance.pojoNode(new Object()))) {
            assertThatThrownBy(() -> codec.encode(value))
                    .isInstanceOf(OperationRefusedException.class)
                    .hasMessageContaining(value.getClass().getName());
        }
    }
}
