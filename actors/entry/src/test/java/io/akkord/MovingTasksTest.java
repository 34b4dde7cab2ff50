package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskOptions;
import io.akkord.api.Workflow;
import io.akkord.cluster.node.AkkordNode;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work leaves a worker whose slots another graph holds. That worker is a second node, so its messages cross the network. */
class MovingTasksTest extends InEverySession {
    private static final int SLOTS = 4;
    private static final Map<String, CountDownLatch> GATES = new ConcurrentHashMap<>();
    private static final Semaphore ARRIVALS = new Semaphore(0);
    private static final Queue<Integer> CHARGED = new ConcurrentLinkedQueue<>();

    private static AkkordNode other;

    @BeforeAll
    static void join() {
        other = AkkordNode.start(
                ConfigFactory.parseMap(Map.of(
                                "akkord.directory",
                                data.toString(),
                                "akkord.port",
                                0,
                                "akkord.allow",
                                List.of(MovingTasksTest.class.getName()),
                                "akkord.join",
                                node.address().toString(),
                                "akkord.worker.slots",
                                SLOTS))
                        .withFallback(ConfigFactory.load()),
                "worker");
    }

    @AfterAll
    static void leave() {
        GATES.values().forEach(CountDownLatch::countDown);
        other.close();
    }

    @BeforeEach
    void forgetCharges() {
        CHARGED.clear();
    }

    static int hold(String gate, int slot) throws InterruptedException {
        ARRIVALS.release();
        GATES.get(gate).await();
        return slot;
    }

    static int charge(int amount) {
        CHARGED.add(amount);
        return amount;
    }

    static int arrive() {
        ARRIVALS.release();
        return charge(1);
    }

    @Workflow("moving-order")
    static int order() {
        Session session = Session.current();
        int deposit = session.compute(Task.call(MovingTasksTest::arrive).effect());
        int rest = session.compute(Task.awaiting("rest", Integer.class));
        return deposit
                + session.compute(Task.call(MovingTasksTest::charge, rest).effect());
    }

    /** Holds all slots of a worker until the returned gate opens. */
    private static CountDownLatch occupy(AkkordNode worker) throws InterruptedException {
        String gate = newName();
        GATES.put(gate, new CountDownLatch(1));
        TaskOptions there = TaskOptions.DEFAULT.withNode(worker.address().toString());
        node.akkord()
                .submit(Task.gather(IntStream.range(0, SLOTS)
                        .mapToObj(slot ->
                                Task.call(MovingTasksTest::hold, gate, slot).withOptions(there))
                        .toList()));
        ARRIVALS.acquire(SLOTS);
        return GATES.get(gate);
    }

    @Test
    void queuedEffectsRunOnceOnTheWorkerThatBecomesFree() throws InterruptedException {
        CountDownLatch first = occupy(node);
        CountDownLatch second = occupy(other);
        List<Integer> amounts = IntStream.range(0, 20).boxed().toList();
        GraphHandle<List<Integer>> charges = node.akkord()
                .submit(Task.gather(amounts.stream()
                        .map(amount ->
                                Task.call(MovingTasksTest::charge, amount).effect())
                        .toList()));

        first.countDown();
        assertThat(charges.await()).isEqualTo(amounts);

        second.countDown();
        occupy(other).countDown();
        assertThat(CHARGED).containsExactlyInAnyOrderElementsOf(amounts);
    }

    @Test
    void aDeclaredWorkflowResumesElsewhereWithoutRepeatingItsEffects() throws InterruptedException {
        CountDownLatch first = occupy(node);
        GraphHandle<Integer> order =
                node.akkord().submit(Task.call(MovingTasksTest::order), GraphOptions.DEFAULT.withId(newName()));
        ARRIVALS.acquire();
        CountDownLatch second = occupy(other);
        first.countDown();

        node.akkord().signal(order.id().value(), "rest", 9);

        assertThat(order.await()).isEqualTo(10);
        assertThat(CHARGED).containsExactly(1, 9);
        second.countDown();
    }
}
