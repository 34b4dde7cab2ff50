package io.akkord.cluster.postgres;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.persistence.jdbc.config.JournalConfig;
import akka.persistence.jdbc.db.SlickDatabase;
import akka.persistence.jdbc.db.SlickExtension;
import akka.persistence.jdbc.db.SlickExtensionImpl;
import akka.persistence.jdbc.journal.dao.JournalTables.JournalAkkaSerializationRow;
import akka.serialization.SerializationExtension;
import akka.stream.SystemMaterializer;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.cluster.settings.ConfigLayers;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.chain.Chain;
import io.akkord.persistence.chain.ChainPosition;
import io.akkord.persistence.chain.JournalRecordSerializer;
import io.akkord.persistence.postgres.JournalDao;
import io.akkord.persistence.postgres.LostEndException;
import io.akkord.persistence.postgres.PostgresAccess;
import io.akkord.persistence.postgres.PostgresIndex;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.persistence.store.GraphHistories;
import io.akkord.persistence.store.GraphIndex;
import io.akkord.persistence.store.HistoryChangedException;
import io.akkord.persistence.store.StoredName;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import scala.Option;
import scala.Tuple2;
import scala.collection.immutable.Set;
import scala.jdk.javaapi.CollectionConverters;
import scala.jdk.javaapi.FutureConverters;
import scala.runtime.BoxedUnit;

/** What Akka's plugin writes to a database that may have lost its end, or that others have written to. */
class JournalDaoTest {

    private static final int GRAPHS = 40;
    private static final int CONNECTIONS = 8;

    private final PostgresAccess journal = SharedServer.journal();
    private ActorSystem<Void> system;
    private JournalDao dao;

    /** The writer of one history, as an entity is in one of its lives. */
    private record Life(JournalDao dao, String id, String writer, Chain chain) {

        /** The next life, which has replayed all. */
        Life next() {
            return new Life(dao, id, writer + "'", following(id, chain.head()));
        }

        CompletableFuture<BoxedUnit> write(long what) {
            byte[] bytes = chain.append(GraphEventSchema.INSTANCE.encode(new GraphEvent.GraphSealed(what)))
                    .bytes();
            JournalAkkaSerializationRow row = new JournalAkkaSerializationRow(
                    0,
                    false,
                    id,
                    chain.head().number(),
                    writer,
                    1,
                    "",
                    bytes,
                    JournalRecordSerializer.IDENTIFIER,
                    JournalRecordSerializer.EVENT,
                    Option.empty(),
                    Option.empty(),
                    Option.empty());
            Set<String> noTags =
                    CollectionConverters.asScala(java.util.Set.<String>of()).toSet();
            return FutureConverters.asJava(
                            dao.queueWriteJournalRows(CollectionConverters.asScala(List.of(new Tuple2<>(row, noTags)))
                                    .toSeq()))
                    .toCompletableFuture();
        }
    }

    private static Chain following(String id, ChainPosition end) {
        Chain chain = new Chain(id, null);
        chain.startAt(end);
        chain.endReplay(end.number());
        return chain;
    }

    private Life begin(String id) {
        return new Life(dao, id, "first", following(id, ChainPosition.origin(id)));
    }

    /** One statement at a time, so that what comes meanwhile is gathered. */
    @BeforeEach
    void start() {
        Config config = ConfigFactory.parseString("akka.actor.provider = local")
                .withFallback(ConfigLayers.forProfile(
                        ConfigFactory.parseString(SharedServer.settings(journal)), "coordinator"))
                .resolve();
        system = ActorSystem.create(Behaviors.empty(), "dao", config);
        Config plugin = ConfigFactory.parseString("parallelism = 1")
                .withFallback(config.getConfig("akka.persistence.journal.postgresql"));
        SlickDatabase database = ((SlickExtensionImpl) SlickExtension.get(Adapter.toClassic(system))).database(plugin);
        dao = new JournalDao(
                database.database(),
                database.profile(),
                new JournalConfig(plugin),
                SerializationExtension.get(system),
                system.executionContext(),
                SystemMaterializer.get(system).materializer());
    }

    @AfterEach
    void stop() {
        system.terminate();
    }

    @Test
    void nobodyFailsBecauseOfAnother() {
        List<Life> lives =
                IntStream.range(0, GRAPHS).mapToObj(n -> begin("graph|" + n)).toList();
        lives.forEach(life -> life.write(1).join());
        lives.get(7).next().write(2).join();

        List<CompletableFuture<BoxedUnit>> writes =
                lives.stream().map(life -> life.write(3)).toList();

        CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new))
                .exceptionally(refused -> null)
                .join();
        assertThat(IntStream.range(0, GRAPHS).filter(n -> writes.get(n).isCompletedExceptionally()))
                .containsExactly(7);
    }

    @Test
    void nothingIsAppendedBehindALostEnd() throws Exception {
        Life life = begin("graph|one");
        life.write(1).join();
        life.write(2).join();
        change("DELETE FROM %s.event_journal WHERE sequence_number > 1");

        assertLost(life, 3);
    }

    @Test
    void nothingIsAppendedToAnotherHistory() throws Exception {
        Life life = begin("graph|one");
        life.write(1).join();
        Life other = life.next();
        life.write(2).join();
        change("DELETE FROM %s.event_journal WHERE sequence_number > 1");
        other.write(5).join();

        assertLost(life, 3);
        other.write(6).join();
    }

    /** As when a pooler leads to a server that was the primary until a moment ago. */
    @Test
    void connectionsToAServerThatTakesNoWritesAreGivenUp() throws Exception {
        Life life = begin("graph|one");
        List<Connection> all = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            all.add(dao.db().source().createConnection());
        }
        for (Connection each : all) {
            try (each;
                    Statement statement = each.createStatement()) {
                statement.execute("SET SESSION CHARACTERISTICS AS TRANSACTION READ ONLY");
            }
        }

        assertThatThrownBy(() -> life.write(1).join()).hasMessageContaining("read-only transaction");
        begin("graph|one").write(1).join();
    }

    private static void assertLost(Life life, long what) {
        assertThatThrownBy(() -> life.write(what).join())
                .hasCauseInstanceOf(LostEndException.class)
                .hasMessageContaining("event 2 of graph|one was committed");
    }

    private void change(String sql) throws SQLException {
        try (Connection connection = journal.connect("a test");
                Statement statement = connection.createStatement()) {
            statement.execute(sql.formatted(journal.schema()));
        }
    }

    @Test
    void theIndexCountsOnlyWhileTheHistoryEndsWhereItSays() {
        GraphId id = new GraphId("order:7");
        GraphIndex index = new PostgresIndex(system);
        Life life = begin(GraphHistories.idOf(id));
        life.write(1).join();
        Results.await(index.rest(id, 1, new byte[] {1}));
        assertThat(Results.await(index.resting(List.of(id, new GraphId("other")))))
                .containsOnlyKeys(id);

        life.write(2).join();
        assertThat(Results.await(index.resting(List.of(id)))).isEmpty();
        assertThatThrownBy(() -> Results.await(index.keepName(new StoredName(id.key(), 5, new byte[0]), 1)))
                .isInstanceOf(HistoryChangedException.class);
        assertThat(Results.await(index.name(id))).isEmpty();

        Results.await(index.rest(id, 2, new byte[] {2}));
        assertThat(Results.await(index.resting(List.of(id))).get(id)).containsExactly(2);
        Results.await(index.erased(id, 2, true));
        assertThat(Results.await(index.resting(List.of(id)))).isEmpty();
    }

    @Test
    void namesExpireByTheEndsOfTheirGraphs() {
        GraphIndex index = new PostgresIndex(system);
        Results.await(index.keepName(new StoredName("earlier", 4, new byte[0]), 0));
        Results.await(index.keepName(new StoredName("again", 4, new byte[0]), 0));
        Results.await(index.keepName(new StoredName("again", 5, new byte[0]), 0));

        assertThat(Results.await(index.expireNames(5, 10))).isEqualTo(1);
        assertThat(Results.await(index.names("", 10)))
                .extracting(StoredName::key)
                .containsExactly("again");
    }
}
