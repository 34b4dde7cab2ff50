package io.akkord.actors.node;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.ForkJoinExecutorConfigurator;
import akka.dispatch.MonitorableThreadFactory;
import akka.dispatch.ThreadPoolExecutorConfigurator;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.concurrent.ThreadFactory;

/** Puts a {@link GuardedExecutor} before the executor of a dispatcher. Akka creates it by its name. */
public final class GuardedConfigurator extends ExecutorServiceConfigurator {

    private static final String GUARDED = "akkord-guarded-executor";
    private static final String FORK_JOIN = "fork-join-executor";
    private static final String THREAD_POOL = "thread-pool-executor";
    private static final List<String> EXECUTORS =
            List.of(FORK_JOIN, THREAD_POOL, SameThreadConfigurator.class.getName());

    private static final List<String> DISPATCHERS = List.of(
            "akka.actor.default-dispatcher",
            "akka.actor.internal-dispatcher",
            "akka.actor.default-blocking-io-dispatcher",
            "akka.remote.default-remote-dispatcher",
            "akka.persistence.dispatchers.default-replay-dispatcher",
            "akkord-measuring",
            "akkord.dispatchers.control",
            "akkord.dispatchers.bucket");

    private final ExecutorServiceConfigurator pools;
    private final FatalErrors errors;

    public GuardedConfigurator(Config config, DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
        this.errors = FatalErrors.of(prerequisites.eventStream());
        this.pools = switch (config.getString(GUARDED)) {
            case FORK_JOIN -> new ForkJoinExecutorConfigurator(config.getConfig(FORK_JOIN), prerequisites);
            case THREAD_POOL -> new ThreadPoolExecutorConfigurator(config.getConfig(THREAD_POOL), prerequisites);
            default -> new SameThreadConfigurator(config, prerequisites);
        };
    }

    /** Returns the settings of an actor system whose dispatchers are guarded. One with an executor of the user's stays as it is. */
    public static Config guard(Config settings) {
        Config guarded = settings;
        for (String dispatcher : DISPATCHERS) {
            String path = dispatcher + ".executor";
            if (settings.hasPath(path) && EXECUTORS.contains(settings.getString(path))) {
                guarded = guarded.withValue(dispatcher + "." + GUARDED, settings.getValue(path))
                        .withValue(path, ConfigValueFactory.fromAnyRef(GuardedConfigurator.class.getName()));
            }
        }
        return guarded;
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        ExecutorServiceFactory pool = pools.createExecutorServiceFactory(
                id, threads instanceof MonitorableThreadFactory akkas ? reporting(akkas) : threads);
        return () -> new GuardedExecutor(pool.createExecutorService(), errors);
    }

    /** An error in the pool's own code may have lost the work that it was about to run. */
    private ThreadFactory reporting(MonitorableThreadFactory threads) {
        Thread.UncaughtExceptionHandler handler = (thread, thrown) -> {
            if (thrown instanceof OutOfMemoryError error) {
                errors.report(error);
            } else {
                threads.exceptionHandler().uncaughtException(thread, thrown);
            }
        };
        return new MonitorableThreadFactory(
                threads.name(), threads.daemonic(), threads.contextClassLoader(), handler, threads.counter());
    }
}
