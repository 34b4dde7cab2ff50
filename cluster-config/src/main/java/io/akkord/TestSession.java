package io.akkord;

import io.akkord.execution.inline.InlineFaults;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.inline.VirtualClock;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.operation.ProgramClasses;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Runs graphs for unit tests in memory, in the test's thread, and in a deterministic order. The session uses virtual
 * time, which moves only when the test calls {@link #advance} or blocks in {@code compute} or {@code await}. A blocking
 * call skips over timers and retry backoffs, and fails immediately if nothing could ever complete it.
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

    private final VirtualClock clock;
    private final InlineFaults faults;

    private final NamedInstances instances;

    private TestSession(VirtualClock clock, InlineFaults faults, NamedInstances instances) {
        super(ProgramClasses.ofThisThread(instances), clock, faults);
        this.instances = instances;
        this.clock = clock;
        this.faults = faults;
    }

    /**
     * Starts a session whose virtual clock shows midnight UTC on Monday, January 1, 2001.
     *
     * <p>The session uses no journal files or network ports, but rejects values that cannot be serialized, as a cluster
     * does. Deadlines, priorities and worker placement have no effect. To test those features or concurrency, use
     * {@link Akkord#local(java.nio.file.Path)} with a temporary directory.
     */
    public static TestSession start() {
        return startAt(Instant.parse("2001-01-01T00:00:00Z"));
    }

    /**
     * Starts a session whose virtual clock shows the given time.
     *
     * @param time the initial time, which tasks read through {@code Session.current().now()}; the system clock is not
     *     affected
     */
    public static TestSession startAt(Instant time) {
        return new TestSession(new VirtualClock(time), new InlineFaults(), new NamedInstances());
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
        instances.add(name, instance);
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
        clock.expeditePolls();
        clock.sleep(time);
    }

    /**
     * Simulates a worker crash just before a completion is recorded. The running operation, or else the next operation,
     * does all its work and then runs again with the same {@link io.akkord.api.EffectToken}. A task or a fake service
     * can also call this method.
     */
    public void killWorker() {
        faults.killNow();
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
        faults.killIn(keys);
    }
}
