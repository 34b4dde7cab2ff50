package io.akkord.actors.node;

import akka.dispatch.DispatcherPrerequisites;
import akka.dispatch.ExecutorServiceConfigurator;
import akka.dispatch.ExecutorServiceFactory;
import akka.dispatch.ForkJoinExecutorConfigurator;
import com.typesafe.config.Config;
import java.util.concurrent.ThreadFactory;

/** Gives a dispatcher a {@link SameThreadExecutor} over the fork-join pool of its settings. Akka creates it by its name. */
public final class SameThreadConfigurator extends ExecutorServiceConfigurator {

    private final ForkJoinExecutorConfigurator pools;

    public SameThreadConfigurator(Config config, DispatcherPrerequisites prerequisites) {
        super(config, prerequisites);
        this.pools = new ForkJoinExecutorConfigurator(config.getConfig("fork-join-executor"), prerequisites);
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        ExecutorServiceFactory pool = pools.createExecutorServiceFactory(id, threads);
        return () -> new SameThreadExecutor(pool.createExecutorService());
    }
}
