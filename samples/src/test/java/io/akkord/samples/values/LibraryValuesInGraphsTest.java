package io.akkord.samples.values;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMultimap;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.akkord.TestSession;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.bag.Bags;
import io.akkord.cluster.node.AkkordNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import scala.Option;

class LibraryValuesInGraphsTest {

    private static final AtomicInteger STARTS = new AtomicInteger();
    private static final AtomicInteger EFFECTS = new AtomicInteger();

    record Login(String user, @JsonIgnore String password, Instant time) {}

    private static Struct struct(String... names) {
        Struct.Builder struct = Struct.newBuilder();
        List.of(names).forEach(name -> struct.putFields(name, Value.getDefaultInstance()));
        return struct.build();
    }

    static int count(Struct struct, Option<String> note) {
        EFFECTS.incrementAndGet();
        return struct.getFieldsCount();
    }

    static int workflow() {
        Struct struct = STARTS.incrementAndGet() == 1 ? struct("a", "b") : struct("b", "a");
        int count = Session.current()
                .compute(Task.call(LibraryValuesInGraphsTest::count, struct, Option.<String>empty())
                        .effect());
        Session.current().compute(Task.awaiting("go", Boolean.class));
        return count;
    }

    @Test
    void aReplayRecognizesACallWithAnEqualMessage() {
        try (TestSession session = TestSession.start()) {
            GraphHandle<Integer> graph = session.submit("counting", Task.call(LibraryValuesInGraphsTest::workflow));
            session.advance(Duration.ofSeconds(1));
            session.killWorker();
            session.signal("counting", "go", true);

            assertThat(graph.await()).isEqualTo(2);
            assertThat(STARTS).hasValueGreaterThan(1);
            assertThat(EFFECTS).hasValue(1);
        }
    }

    static Login same(Login login) {
        return login;
    }

    @Test
    void aLocalSessionStoresABoundClassWithItsAnnotations(@TempDir Path directory) {
        Config settings = ConfigFactory.parseString(
                        "akka.actor.serialization-bindings { \"" + Login.class.getName() + "\" = jackson-cbor }")
                .withValue("akkord.directory", ConfigValueFactory.fromAnyRef(directory.toString()));
        try (AkkordNode node = AkkordNode.startLocal(settings)) {
            Task<Login> login = Task.call(LibraryValuesInGraphsTest::same, new Login("ada", "secret", Instant.EPOCH));

            assertThat(node.akkord().compute(login)).isEqualTo(new Login("ada", null, Instant.EPOCH));
        }
    }

    @Test
    void theRecordsOfABagSurviveAShuffle() {
        List<Object> records = List.of(struct("a"), Option.empty(), ImmutableMultimap.of("a", 1, "a", 2));
        try (TestSession session = TestSession.start().withWorkers(2)) {
            assertThat(Bags.in(session).of(records, 2).repartition(3).toList())
                    .containsExactlyInAnyOrderElementsOf(records);
        }
    }

    @Test
    void equalListsAreOneKeyWhateverTheirLibrary() {
        List<List<String>> keys = List.of(List.of("a"), ImmutableList.of("a"));
        try (TestSession session = TestSession.start()) {
            assertThat(Bags.in(session).of(keys, 2).distinct().toList()).hasSize(1);
        }
    }
}
