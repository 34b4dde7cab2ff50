package io.akkord.samples.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.api.Session;
import io.akkord.samples.chaos.work.RandomGraph;
import io.akkord.samples.chaos.work.RandomGraphs;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Random graphs that are sent bit by bit give what the oracle says, also if everything is sent a second time. */
@Timeout(200)
class PiecewiseSubmissionTest {

    private static final int GRAPHS = 5;
    private static final int TASKS = 120;

    @TempDir
    Path directory;

    /** Its first tasks; what they need is among them. */
    private static RandomGraph growing(RandomGraph drawn) {
        return new RandomGraph(
                drawn.id(),
                drawn.shape(),
                drawn.options(),
                drawn.seed(),
                0,
                drawn.tried(),
                drawn.inputs().subList(0, TASKS),
                drawn.kinds().subList(0, TASKS),
                true);
    }

    @Test
    void everyShapeGrowsToWhatTheOracleSaysAndToNothingElseIfSentAgain() throws Exception {
        RandomGraphs source = new RandomGraphs(11, directory.resolve("tried"));
        try (Session session = Akkord.local(directory.resolve("node"))) {
            for (int i = 0; i < GRAPHS; i++) {
                RandomGraph drawn = growing(source.next());
                PiecewiseSubmission growth = new PiecewiseSubmission(session, drawn);
                growth.grow();
                GraphStatus once = status(session, drawn);
                assertThat(once.state()).isEqualTo(GraphStatus.State.COMPLETED);
                growth.grow();
                assertThat(status(session, drawn).tasks()).isEqualTo(once.tasks());
                Map<String, Object> values = new HashMap<>();
                GraphHandle<?> handle = session.attach(new GraphId(drawn.id()));
                for (String key : drawn.values()) {
                    values.put(key, handle.result(key).toCompletableFuture().get());
                }
                assertThat(drawn.wrong(values)).as(drawn.shape()).isZero();
                assertThat(drawn.outside(values)).as(drawn.shape()).isEmpty();
            }
        }
    }

    private static GraphStatus status(Session session, RandomGraph drawn) throws Exception {
        return session.attach(new GraphId(drawn.id()))
                .status()
                .toCompletableFuture()
                .get();
    }
}
