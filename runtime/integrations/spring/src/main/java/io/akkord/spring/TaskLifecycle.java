package io.akkord.spring;

import io.akkord.cluster.node.AkkordNode;
import io.akkord.execution.operation.ProgramClasses;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;

/** Lets tasks run only while the context is up. They begin before a web server does, and end after it has answered its last request. */
final class TaskLifecycle implements SmartLifecycle {
    /** Spring Boot's web servers have phases down to 2048 below the default. */
    private static final int PHASE = DEFAULT_PHASE - 4096;

    private final SpringBeans beans;
    private volatile @Nullable Supplier<AkkordNode> joining;
    private @Nullable AkkordNode worker;

    TaskLifecycle(SpringBeans beans) {
        this.beans = beans;
    }

    /** The application is a worker of a cluster while the context is up. */
    void joinBy(Supplier<AkkordNode> start) {
        joining = start;
    }

    @Override
    public synchronized void start() {
        beans.noteExisting();
        beans.gate().open();
        Supplier<AkkordNode> start = joining;
        if (start != null && worker == null) {
            worker = ProgramClasses.startWith(beans, start);
        }
    }

    /** A worker of a cluster hands its tasks to others, which it can do only while they may run. */
    @Override
    public synchronized void stop() {
        if (worker != null) {
            worker.close();
            worker = null;
        } else {
            beans.gate().close();
        }
    }

    @Override
    public synchronized boolean isRunning() {
        return joining == null ? beans.gate().isOpen() : worker != null;
    }

    @Override
    public int getPhase() {
        return PHASE;
    }
}
