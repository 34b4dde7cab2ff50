package io.akkord.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Parts;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.ShardingStrategy;
import io.akkord.api.Stateful;
import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import io.akkord.cluster.survival.Mixing;
import io.akkord.cluster.survival.Straggling;
import io.akkord.samples.crawl.Crawler;
import io.akkord.samples.crawl.Web;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** Programs that use the API of graphs alone. */
final class GraphPrograms {

    private static final int LAYERS = 30;
    private static final int WIDTH = 6;
    private static final int PAGES = 127;
    private static final int HELD_PAGE = 20;
    private static final int DEPTH = 8;

    private GraphPrograms() {}

    /** The tasks of its middle layer are held on both workers, so the loss of either one costs attempts. */
    static void layers(Run run) {
        GraphOptions spread = GraphOptions.DEFAULT.withId(run.name()).withSharding(ShardingStrategy.ROUND_ROBIN);
        Task<Integer> layers = Mixing.graph(LAYERS, WIDTH, 1, 1, run.gate().file("open"));
        GraphHandle<Integer> graph = run.session().submit(layers, spread);
        graph.onProgress(status -> {
            if (status.recorded() >= LAYERS / 2 * WIDTH) {
                run.gate().arrive();
            }
        });

        assertThat(graph.await()).isEqualTo(Mixing.sequentially(LAYERS, WIDTH, 1));
        GraphStatus end = Results.await(graph.status());
        assertThat(end.recorded()).isEqualTo(LAYERS * WIDTH + 1);
        assertThat(end.epoch()).isEqualTo(run.fault() == Fault.KILL_ALL ? 2 : 1);
    }

    /** The fault strikes after the effect can be seen outside, and before it is recorded. */
    static void effect(Run run) throws IOException {
        Task<byte[]> input = Task.call(GraphPrograms::randomBytes).impure();
        Task<Integer> effect =
                Task.combine(GraphPrograms::post, run.gate(), input).effect();

        int result = run.session().compute(run.name(), effect);

        List<String> tries = run.gate().notes("posted");
        assertThat(tries).as("each try has the same token and input").containsOnly(tries.get(0));
        assertThat(tries.get(0)).startsWith(run.name() + "~").endsWith(" " + result);
        assertThat(tries).hasSizeBetween(run.fault() == Fault.KILL_ALL ? 2 : 1, 2);
    }

    /** They are too large for the journal. */
    static byte[] randomBytes() {
        return UUID.randomUUID().toString().repeat(100).getBytes(StandardCharsets.US_ASCII);
    }

    static int post(Gate gate, byte[] input) {
        gate.note("posted", EffectToken.current().text() + " " + Arrays.hashCode(input));
        return gate.hold(Arrays.hashCode(input));
    }

    static void exchange(Run run) {
        List<Task<Parts<int[]>>> producers = IntStream.range(0, WIDTH)
                .mapToObj(producer -> Task.call(GraphPrograms::produce, producer))
                .toList();
        List<Task<List<Integer>>> readers = Parts.exchange(producers, WIDTH).stream()
                .map(parts -> Task.combine(GraphPrograms::read, run.gate(), parts))
                .toList();

        assertThat(run.session().compute(run.name(), readers).stream().flatMap(List::stream))
                .isEqualTo(numbersBelow(WIDTH * WIDTH));
    }

    static Parts<int[]> produce(int producer) {
        return Parts.of(IntStream.range(0, WIDTH)
                .mapToObj(part -> IntStream.generate(() -> part * WIDTH + producer)
                        .limit(10_000)
                        .toArray())
                .toList());
    }

    static List<Integer> read(Gate gate, List<int[]> parts) {
        List<Integer> lasts = parts.stream().map(part -> part[part.length - 1]).toList();
        return gate.holdIf(lasts.contains(0), lasts);
    }

    /** Its state is too large for the journal, and repeating its calls would not give it again. */
    static final class Draws {
        private final List<String> drawn = new ArrayList<>(List.of("x".repeat(2000)));

        String draw() {
            drawn.add(UUID.randomUUID().toString());
            return drawn.get(drawn.size() - 1);
        }

        String drawAndWait(Gate gate) {
            String mine = draw();
            Straggling.await(gate.file("answered"));
            return gate.hold(mine);
        }
    }

    static void statefulObject(Run run) throws IOException {
        Stateful<Draws> draws = run.session()
                .open(GraphOptions.DEFAULT.withId(run.name()))
                .replayingCalls()
                .stateful("draws", Draws::new);
        List<TaskFuture<String>> calls =
                List.of(draws.call(Draws::draw), draws.call(Draws::drawAndWait, run.gate()), draws.call(Draws::draw));
        run.gate().note("answered", calls.get(0).await());

        List<String> answers = calls.stream().map(TaskFuture::await).toList();

        assertThat(run.gate().notes("answered")).containsOnly(answers.get(0));
        GraphHandle<?> graph = run.session().attach(run.name());
        Results.await(graph.cancel("the object is not needed any more"));
        assertThat(Stateful.lastState(graph, "draws", Draws.class).drawn.stream()
                        .skip(1))
                .isEqualTo(answers);
    }

    /** A binary tree of pages, which the crawler reads level by level. */
    record Tree(Gate gate) implements Web {
        @Override
        public List<Integer> links(int page) {
            gate.note("read", page);
            return gate.holdIf(page == HELD_PAGE, page < PAGES / 2 ? List.of(2 * page + 1, 2 * page + 2) : List.of());
        }
    }

    static void crawler(Run run) throws IOException {
        Set<Integer> pages =
                run.session().compute(run.name(), Crawler.crawl(new Tree(run.gate()), Set.of(), Set.of(0)));

        assertThat(pages).containsExactlyInAnyOrderElementsOf(numbersBelow(PAGES));
        assertThat(run.gate().notes("read"))
                .as("the levels above the held page were recorded before the fault")
                .containsOnlyOnce(
                        IntStream.range(0, 15).mapToObj(Integer::toString).toArray(String[]::new));
    }

    /** Each body computes a random draw, then waits for the next body. The innermost one is held. */
    static void nestedCalls(Run run) throws IOException {
        List<String> draws = run.session().compute(run.name(), Task.call(GraphPrograms::descend, run.gate(), DEPTH));

        assertThat(draws).as("a body that begins again gets the recorded draw").hasSize(DEPTH);
        assertThat(run.gate().notes("drawn")).isEqualTo(draws);
    }

    static List<String> descend(Gate gate, int depth) {
        if (depth == 0) {
            return gate.hold(List.of());
        }
        List<String> draws = new ArrayList<>();
        draws.add(Session.current().compute(Task.call(GraphPrograms::draw, gate).impure()));
        draws.addAll(Session.current().compute(Task.call(GraphPrograms::descend, gate, depth - 1)));
        return draws;
    }

    static String draw(Gate gate) {
        String drawn = UUID.randomUUID().toString();
        gate.note("drawn", drawn);
        return drawn;
    }

    private static List<Integer> numbersBelow(int end) {
        return IntStream.range(0, end).boxed().toList();
    }
}
