package io.akkord;

import io.akkord.api.Experimental;
import io.akkord.api.internal.Surroundings;
import io.akkord.core.link.LinkCodecs;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.loop.EventLoop;
import io.akkord.execution.loop.LoopProcess;
import io.akkord.execution.operation.ProgramClasses;
import io.akkord.execution.outbox.TrackedConnection;
import io.akkord.persistence.schema.StoredEventCodec;
import java.sql.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Runs graphs for unit tests on the production engine, in memory and in a deterministic order. The session uses virtual time,
 * which moves only when the test calls {@link #advance} or blocks in {@code compute} or {@code await}. A blocking call skips over
 * timers and retry backoffs, and fails immediately if nothing could ever complete it.
 *
 * <p>Tasks run in the test's thread, except that a method which can wait gets a thread of its own. Only one of these threads runs
 * at a time. To test a program under crashes, outages and cancellations, use a {@link Sweep}.
 *
 * <pre>{@code
 * try (TestSession test = TestSession.start()) {
 *   var approval = Task.awaiting("approved", Boolean.class, Duration.ofDays(3));
 *   GraphHandle<Optional<Boolean>> order = test.submit("order-7", approval);
 *   test.advance(Duration.ofDays(2));
 *   test.signal("order-7", "approved", true);
 *   boolean approved = order.await().orElseThrow();
 * }
 * }</pre>
 */
public final class TestSession extends InlineSession {

    /** As in a local session, events are encoded, while messages to the worker stay objects. */
    static final InlineCodecs CODECS = new InlineCodecs(StoredEventCodec.INSTANCE, LinkCodecs.NONE);

    private final InlineCluster cluster;
    private final NamedInstances instances;

    /** Other clients may repeat a registration, since they may run the same program. */
    private final boolean isOwner;

    private TestSession(InlineCluster cluster, NamedInstances instances) {
        super(cluster);
        this.isOwner = true;
        this.cluster = cluster;
        this.instances = instances;
    }

    TestSession(InlineCluster cluster, LoopProcess process, NamedInstances instances) {
        super(cluster, process);
        this.isOwner = false;
        this.cluster = cluster;
        this.instances = instances;
    }

    /**
     * Starts a session whose virtual clock shows midnight UTC on Monday, January 1, 2001.
     *
     * <p>The session uses no journal files or network ports, but rejects values that cannot be serialized, as a cluster
     * does. Its worker runs every task, whatever resources or nodes the task asks for.
     */
    public static TestSession start() {
        return startAt(InlineCluster.VIRTUAL_START);
    }

    /**
     * Starts a session whose virtual clock shows the given time.
     *
     * @param time the initial time, which tasks read through {@code Session.current().now()}; the system clock is not
     *     affected
     */
    public static TestSession startAt(Instant time) {
        NamedInstances instances = new NamedInstances();
        return new TestSession(
                new InlineCluster(EventLoop.inVirtualTime(time), ProgramClasses.ofThisThread(instances), CODECS, false),
                instances);
    }

    /**
     * Replaces the session's worker with several, which have four slots each. Every task then runs on a thread of its own.
     *
     * @return this session
     * @throws IllegalStateException if the session has been used already
     */
    @Experimental
    public TestSession withWorkers(int count) {
        cluster.useWorkers(count);
        return this;
    }

    /**
     * Lets a seed decide the order of concurrent tasks and messages. The same seed gives the same order. Every task then runs on a
     * thread of its own.
     *
     * @return this session
     */
    @Experimental
    public TestSession withSeed(long seed) {
        cluster.useSeed(seed);
        return this;
    }

    /** Opens a further client with the same graphs, workers and clock. Closing it ends no graph. */
    @Experimental
    public TestSession newClient() {
        return new TestSession(cluster, cluster.loop().process("another client"), instances);
    }

    /**
     * Gives the calling task a duration. In a test session the time is virtual, and other tasks, deadlines and timeouts continue
     * meanwhile. Anywhere else the thread really sleeps, so the same fake service also works with {@link Akkord#local()}.
     *
     * @throws InterruptedException if the task is cancelled or exceeds its deadline
     */
    @Experimental
    public static void sleep(Duration time) throws InterruptedException {
        if (Surroundings.ofThisThread() instanceof LoopProcess process) {
            process.loop().sleepExactly(time);
        } else {
            Surroundings.sleep(time);
        }
    }

    /**
     * Registers an object whose methods can be operations, like {@link LocalOptions#withInstance}. Use this method to
     * substitute a test double for a Spring bean.
     *
     * @param name a non-blank name that is unique in this session
     * @param instance the object that tasks call directly, so the test can inspect it afterward
     * @return this session
     * @throws IllegalArgumentException if the name is blank, or if the name or the object is already registered
     */
    public TestSession withInstance(String name, Object instance) {
        if (isOwner || instances.nameOf(instance) == null) {
            instances.add(name, instance);
        }
        return this;
    }

    /** Returns the virtual time. A reference to this method can serve as an {@link java.time.InstantSource}. */
    @Override
    public Instant now() {
        return super.now();
    }

    /**
     * Advances the virtual clock. Every timer and schedule that becomes due runs at its own virtual time before this
     * method returns.
     *
     * <p>Waiting on a {@code CompletionStage} does not move the clock, so call this method before you wait on a stage
     * that depends on a timer.
     *
     * @param time the amount of virtual time to skip, which may be zero
     * @throws IllegalArgumentException if the duration is negative
     */
    public void advance(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("the time to advance is " + time + "; it must not be negative");
        }
        cluster.advance(time);
    }

    /**
     * Simulates a worker crash just before a completion is recorded. The running operation, or else the next operation,
     * does all its work and then runs again with the same {@link io.akkord.api.EffectToken}. A task or a fake service
     * can also call this method.
     */
    public void killWorker() {
        cluster.lostCompletions().loseNext();
    }

    /**
     * Simulates the crash of {@link #killWorker()} once in every future task whose key matches the predicate. Pass
     * {@code key -> true} to affect all tasks.
     *
     * <p>Use this method to check that every effect of a workflow is idempotent. The results of completed tasks are
     * never lost.
     *
     * @param keys selects tasks by key; set a predictable key with {@link io.akkord.api.Task#withKey}
     */
    public void killWorkerIn(Predicate<String> keys) {
        cluster.lostCompletions().loseOnceIn(keys);
    }

    /**
     * Wraps a connection to any database, or a mock, so that {@link #inTransaction} accepts it in a test or inline session.
     * Its {@code commit} method delivers the requests, and throws {@link io.akkord.api.GraphRejectedException} if one is
     * refused. Its {@code rollback} methods discard them.
     */
    @Experimental
    public static Connection track(Connection connection) {
        return TrackedConnection.of(connection);
    }
}
