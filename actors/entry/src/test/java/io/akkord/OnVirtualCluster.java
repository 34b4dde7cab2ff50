package io.akkord;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Operation0;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.loop.EventLoop;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** Workflows on an inline cluster in virtual time, whose workers a test can restart with the next release of the code. */
@Timeout(120)
abstract class OnVirtualCluster {

    /** Workflows ask this to behave like another version of their code. */
    static volatile boolean isDeployed;

    InlineCluster cluster;
    Session akkord;

    @BeforeEach
    void start() {
        LedgerSteps.reset();
        isDeployed = false;
        cluster = new InlineCluster(
                EventLoop.inVirtualTime(InlineCluster.VIRTUAL_START),
                getClass().getClassLoader(),
                InlineCodecs.NONE,
                false);
        cluster.useWorkers(1);
        akkord = new InlineSession(cluster);
    }

    @AfterEach
    void stop() {
        akkord.close();
        cluster.close();
    }

    static <T> T inside(Task<T> task) {
        return Session.current().compute(task);
    }

    static String slowly(String what, int seconds) throws Exception {
        TestSession.sleep(Duration.ofSeconds(seconds));
        return LedgerSteps.act(what);
    }

    static Task<String> slow(String what, int seconds) {
        return Task.call(OnVirtualCluster::slowly, what, seconds).effect();
    }

    static Task<Instant> after(long seconds) {
        return Task.after(Duration.ofSeconds(seconds));
    }

    <T> GraphHandle<T> workflow(Operation0<T> method) {
        return akkord.submit("workflow", Task.call(method).impure());
    }

    void pass(long seconds) {
        cluster.advance(Duration.ofSeconds(seconds));
    }

    void deploy() {
        restart(true);
    }

    void rollBack() {
        restart(false);
    }

    void restart(boolean withNewCode) {
        pass(1);
        cluster.workerNames().forEach(cluster::crashWorker);
        cluster.crashCoordinator();
        isDeployed = withNewCode;
        cluster.restart();
        pass(60);
    }

    static GraphStatus.State stateOf(GraphHandle<?> graph) {
        return Results.await(graph.status()).state();
    }

    static String messageOf(GraphHandle<?> graph) {
        return Results.await(graph.status()).message().orElse("");
    }

    static void resolve(GraphHandle<?> graph, GraphHandle.Resolution resolution) {
        Results.await(graph.resolveDivergence(resolution, "ada"));
    }
}
