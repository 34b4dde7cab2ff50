package io.akkord.samples.chaos.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.Session;
import io.akkord.api.TaskFailedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random graphs, run inline: what the oracle says is what comes out. */
class RandomGraphTest {

    @TempDir
    Path notes;

    private static Map<String, Object> run(Session session, RandomGraph drawn) throws Exception {
        return session.submit(drawn.graph(), drawn.options())
                .result()
                .toCompletableFuture()
                .get();
    }

    /** The same without its pauses. */
    private static RandomGraph quick(RandomGraph drawn) {
        return new RandomGraph(
                drawn.id(),
                drawn.shape(),
                drawn.options(),
                drawn.seed(),
                0,
                drawn.tried(),
                drawn.inputs(),
                drawn.kinds(),
                drawn.grows());
    }

    @Test
    void everyShapeGivesWhatTheOracleSays() throws Exception {
        RandomGraphs source = new RandomGraphs(5, notes);
        Set<String> shapes = new HashSet<>();
        try (Session session = Akkord.inline()) {
            for (int i = 0; i < Shape.values().length; i++) {
                RandomGraph drawn = quick(source.next());
                assertThat(drawn.wrong(run(session, drawn)))
                        .as(drawn.id() + " " + drawn.shape())
                        .isZero();
                shapes.add(drawn.shape());
            }
        }
        assertThat(shapes).hasSize(Shape.values().length);
    }

    @Test
    void anotherByteInAnyOutputIsCounted() throws Exception {
        RandomGraph drawn = quick(new RandomGraphs(6, notes).next());
        try (Session session = Akkord.inline()) {
            Map<String, Object> outputs = new HashMap<>(run(session, drawn));
            String key = drawn.values().get(0);
            byte[] other = ((byte[]) outputs.get(key)).clone();
            other[other.length - 1]++;
            outputs.put(key, other);
            assertThat(drawn.wrong(outputs)).isPositive();
            outputs.remove(key);
            assertThat(drawn.wrong(outputs)).isPositive();
        }
    }

    @Test
    void whatEffectsDoIsOutsideOnceAndWhatIsMissingThereOrAnotherIsFound() throws Exception {
        RandomGraph drawn = quick(new RandomGraphs(6, notes).next());
        assertThat(drawn.effects()).isPositive();
        try (Session session = Akkord.inline()) {
            Map<String, Object> outputs = run(session, drawn);
            assertThat(drawn.outside(outputs)).isEmpty();
            List<Path> effects;
            try (Stream<Path> files = Files.list(Path.of(drawn.tried()))) {
                effects =
                        files.filter(file -> file.toString().endsWith(".done")).toList();
            }
            assertThat(effects).hasSize(drawn.effects());
            byte[] done = Files.readAllBytes(effects.get(0));
            Files.write(effects.get(0).resolveSibling("another-token-1.done"), done);
            assertThat(drawn.outside(outputs)).singleElement().asString().contains("two tokens");
            Files.delete(effects.get(0).resolveSibling("another-token-1.done"));
            done[done.length - 1]++;
            Files.write(effects.get(0), done);
            assertThat(drawn.outside(outputs)).singleElement().asString().contains("something else");
            Files.delete(effects.get(0));
            assertThat(drawn.outside(outputs)).singleElement().asString().contains("nothing of it is outside");
        }
    }

    @Test
    void aSecondTryOfAnEffectDoesNothingUnlessItDoesAnotherThing() throws Exception {
        EffectStore effects = new EffectStore(notes);
        EffectToken token = new EffectToken("graph", 3);
        effects.happen(token, 1, new byte[] {5});
        effects.happen(token, 1, new byte[] {5});
        assertThat(effects.wrong(Map.of(1, new byte[] {5}))).isEmpty();
        effects.happen(token, 1, new byte[] {6});
        assertThat(effects.wrong(Map.of(1, new byte[] {5})))
                .singleElement()
                .asString()
                .contains("two tries");
    }

    @Test
    void aTaskOfEachKindOfErrorFailsWithIt() {
        RandomGraph drawn = quick(new RandomGraphs(7, notes).withErrors());
        assertThat(drawn.failing()).hasSize(UserError.values().length);
        assertThat(drawn.failing().stream().map(RandomGraph::errorOf)).doesNotHaveDuplicates();
        try (Session session = Akkord.inline()) {
            GraphHandle<Map<String, Object>> handle = session.submit(drawn.graph(), drawn.options());
            assertThatThrownBy(() -> handle.result().toCompletableFuture().get())
                    .isInstanceOf(ExecutionException.class)
                    .cause()
                    .isInstanceOfSatisfying(
                            TaskFailedException.class,
                            failed -> assertThat(failed.getCause())
                                    .satisfies(
                                            cause -> assertThat(cause.getClass().getName())
                                                    .isEqualTo(RandomGraph.errorOf(failed.key()))));
        }
    }

    @Test
    void theSameSeedDrawsTheSame() {
        RandomGraph one = new RandomGraphs(8, notes).next();
        RandomGraph other = new RandomGraphs(8, notes).next();
        assertThat(one.kinds()).isEqualTo(other.kinds());
        assertThat(one.inputs()).usingRecursiveComparison().isEqualTo(other.inputs());
        assertThat(List.of(one.seed(), one.options(), one.shape()))
                .isEqualTo(List.of(other.seed(), other.options(), other.shape()));
    }
}
