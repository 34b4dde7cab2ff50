package io.akkord.samples.bench.cluster;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.AkkordException;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.cluster.process.JavaCommand;
import io.akkord.cluster.process.ProcessCluster;
import io.akkord.samples.support.Place;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A JVM with several worker nodes, each with its own actor system, ports and slots. It ends with the process that started it. */
public final class WorkerGroup implements AutoCloseable {

    private static final String JOINED = "joined";
    private static final int JOIN_MINUTES = 10;
    private static final int CONCURRENT_STARTS = 4;
    private static final int BASE_MEGABYTES = 256;
    private static final int MEGABYTES_A_WORKER = 48;

    private final Process process;
    private final Path log;

    WorkerGroup(ProcessCluster cluster, String name, int size) throws IOException {
        this.log = cluster.directory().resolve("logs").resolve(name + ".log");
        // A heap that grows does so by full collections, each of which stops all these workers.
        String heap = (BASE_MEGABYTES + size * MEGABYTES_A_WORKER) + "m";
        this.process = JavaCommand.of(
                        "-Xms" + heap,
                        "-Xmx" + heap,
                        WorkerGroup.class.getName(),
                        cluster.address().toString(),
                        cluster.directory().toString(),
                        Integer.toString(size))
                .redirectError(log.toFile())
                .start();
    }

    /** The arguments are the coordinator's address, the cluster's directory and the number of workers. */
    public static void main(String[] arguments) throws IOException {
        Config settings = ConfigFactory.parseMap(Map.of(
                        "akkord.profile",
                        "worker",
                        "akkord.join",
                        List.of(arguments[0]),
                        "akkord.directory",
                        arguments[1],
                        "akkord.allow",
                        List.of(Place.ALLOWED.split(",", -1)),
                        "akkord.worker.slots",
                        1))
                .withFallback(ConfigFactory.load());
        ExecutorService starters = Executors.newFixedThreadPool(CONCURRENT_STARTS);
        CompletableFuture.allOf(
                        Stream.generate(() -> CompletableFuture.supplyAsync(() -> AkkordNode.start(settings), starters))
                                .limit(Integer.parseInt(arguments[2]))
                                .toArray(CompletableFuture<?>[]::new))
                .minimalCompletionStage()
                .whenComplete((all, failure) -> System.out.println(failure == null ? JOINED : failure));
        starters.shutdown();
        System.in.transferTo(OutputStream.nullOutputStream());
        Runtime.getRuntime().halt(0);
    }

    void awaitJoined() {
        String answer = CompletableFuture.supplyAsync(() -> process.inputReader(StandardCharsets.UTF_8)
                        .lines()
                        .findFirst()
                        .orElse("their JVM has ended"))
                .completeOnTimeout(JOIN_MINUTES + " minutes have passed", JOIN_MINUTES, TimeUnit.MINUTES)
                .join();
        if (!answer.equals(JOINED)) {
            throw new AkkordException("some workers did not join: " + answer + "; see " + log);
        }
    }

    long pid() {
        return process.pid();
    }

    /** Kills all of its workers at once. */
    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
