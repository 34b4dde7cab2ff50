package io.akkord.execution.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Blob;
import io.akkord.api.Parts;
import io.akkord.api.Schedule;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.value.rules.CaseInsensitiveMap;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.samples.fuzz.FuzzTarget;
import io.akkord.samples.fuzz.Outcome;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import scala.jdk.javaapi.CollectionConverters;

/** An input is an encoded value. An array and a stream must give the same value, and that value must survive a round trip. */
public final class ValuesFuzzTarget implements FuzzTarget {
    private static final int RANDOM_VALUES = 300;

    private final ValueCodec oldest = new ValueCodec(
            AllowList.of(List.of(RandomValues.class.getName(), RandomObjects.class.getName())),
            ValuesFuzzTarget.class.getClassLoader());
    private final ValueCodec codec = oldest.forGraph(Conventions.DEFAULT);

    @Override
    public List<byte[]> seeds() {
        Stream<byte[]> random = IntStream.range(0, RANDOM_VALUES)
                .mapToObj(seed -> (seed % 3 == 0 ? oldest : codec).encode(new RandomValues(seed).next()));
        return Stream.concat(random, rareValues().map(codec::encode)).toList();
    }

    /** The fuzzer would take long to guess the names and the forms of these. */
    private static Stream<Object> rareValues() {
        Properties defaults = new Properties();
        defaults.put("a", "b");
        Map<Object, Object> row = new CaseInsensitiveMap(true);
        row.put("Key", 1);
        return Stream.of(
                Parts.of(List.of("a", 1)),
                Blob.of(new byte[3]),
                Schedule.every("@daily").withCatchUp(Duration.ofHours(1)),
                new Properties(defaults),
                row,
                new scala.Tuple2<>(scala.Option.apply(1), scala.Option.empty()),
                CollectionConverters.asScala(List.of(1, 2)).toList(),
                CollectionConverters.asScala(Set.of("a")).toSet(),
                new scala.collection.mutable.TreeSet<>(scala.math.Ordering.String$.MODULE$).addOne("a"),
                new scala.collection.immutable.Range.Inclusive(1, 9, 2),
                scala.math.BigDecimal.exact("1.5"));
    }

    @Override
    public boolean accepts(byte[] input) throws Exception {
        decoded(() -> codec.decodeWithoutClasses(input));
        Outcome<?> value = decoded(() -> codec.decode(input));
        Outcome<?> streamed = decoded(() -> codec.decode(new ByteArrayInputStream(input), input.length));
        assertThat(streamed.isAccepted()).isEqualTo(value.isAccepted());
        if (value.isAccepted()) {
            byte[] written = codec.encode(value.value());
            assertThat(codec.encode(streamed.value())).isEqualTo(written);
            assertThat(codec.encode(codec.decode(written))).isEqualTo(written);
        }
        return value.isAccepted();
    }

    private static Outcome<?> decoded(Callable<?> decoding) throws Exception {
        return Outcome.of(() -> withoutReasonOfRecord(decoding), UndecodableException.class, NotAllowedException.class);
    }

    /** The constructor of a record may refuse its components with any exception, which the codec rightly quotes. */
    private static Object withoutReasonOfRecord(Callable<?> decoding) throws Exception {
        try {
            return decoding.call();
        } catch (UndecodableException e) {
            throw e.getMessage().matches("(?s)record \\S+ rejected its components: .*")
                    ? new UndecodableException(e.getMessage())
                    : e;
        }
    }
}
