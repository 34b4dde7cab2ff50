package io.akkord.samples.orders;

import io.akkord.api.AkkordException;
import io.akkord.cluster.process.FreePorts;
import io.akkord.cluster.process.NodeProcess;
import io.akkord.execution.checkpoint.DurableFiles;
import io.akkord.samples.drill.Deadline;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** The processes of a service behind a load balancer. One thread replaces them, while any number send requests. */
final class ReplicaSet implements AutoCloseable {

    private static final Duration REQUEST_TIME = Duration.ofSeconds(90);
    private static final int PAUSE_MILLIS = 300;

    private record Replica(NodeProcess process, int port, Path disk) {}

    private final Path directory;
    private final Supplier<ProcessBuilder> program;
    private final Deadline deadline;
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();
    private final List<Replica> started = new ArrayList<>();
    private final List<Replica> serving = new CopyOnWriteArrayList<>();
    private final AtomicInteger turn = new AtomicInteger();

    ReplicaSet(Path directory, Supplier<ProcessBuilder> program, Deadline deadline) {
        this.directory = directory.toAbsolutePath();
        this.program = program;
        this.deadline = deadline;
    }

    /** Starts replicas at the same time, and waits until they answer. */
    void add(int count) throws Exception {
        for (int port : FreePorts.choose(count)) {
            started.add(launch("replica-" + (started.size() + 1), port));
        }
        for (Replica replica : started.subList(started.size() - count, started.size())) {
            while (send(replica, "GET", "none").isEmpty()) {
                requireAlive(replica);
                deadline.pause(PAUSE_MILLIS);
            }
            serving.add(replica);
        }
    }

    private Replica launch(String name, int port) throws IOException {
        Path disk = Files.createDirectory(directory.resolve(name));
        Path log = directory.resolve(name + ".log");
        ProcessBuilder command = program.get().redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        command.command().addAll(1, List.of("-Dserver.port=" + port, "-Dakkord.directory=" + disk.resolve("data")));
        command.environment().putIfAbsent("AKKORD_LOG", "INFO");
        return new Replica(NodeProcess.start(name, log, command), port, disk);
    }

    private static void requireAlive(Replica replica) {
        if (!replica.process().isAlive()) {
            throw new AkkordException(replica.process() + " has ended by itself; see "
                    + replica.process().log());
        }
    }

    /** Ends the oldest replica, which may have requests in progress, and erases its disk. Returns what has happened. */
    String removeOldest(boolean kills) throws IOException {
        Replica oldest = serving.remove(0);
        requireAlive(oldest);
        boolean hasStopped = !kills && oldest.process().stop();
        oldest.process().kill();
        DurableFiles.deleteTree(oldest.disk());
        return oldest.process().name()
                + (hasStopped ? " has stopped" : kills ? " was killed" : " did not stop in time, and was killed");
    }

    /** Repeats a request at one replica after the other, until one of them answers it. */
    String ask(String method, String request) throws Exception {
        while (true) {
            List<Replica> present = List.copyOf(serving);
            Optional<String> answer = present.isEmpty()
                    ? Optional.empty()
                    : send(present.get(turn.getAndIncrement() % present.size()), method, request);
            if (answer.isPresent()) {
                return answer.get();
            }
            deadline.pause(PAUSE_MILLIS);
        }
    }

    private Optional<String> send(Replica replica, String method, String request) throws InterruptedException {
        URI url = URI.create("http://127.0.0.1:" + replica.port() + "/orders/" + request);
        try {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(url)
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .timeout(REQUEST_TIME)
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? Optional.of(response.body()) : Optional.empty();
        } catch (IOException away) {
            return Optional.empty();
        }
    }

    @Override
    public void close() {
        started.forEach(replica -> replica.process().kill());
    }
}
