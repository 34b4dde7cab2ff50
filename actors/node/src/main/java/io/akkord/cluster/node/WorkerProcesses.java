package io.akkord.cluster.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import io.akkord.api.Results;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.cluster.jvm.Interruption;
import io.akkord.cluster.jvm.RestrictedAccess;
import io.akkord.cluster.settings.HostPort;
import io.akkord.cluster.settings.LocalPlan;
import io.akkord.cluster.tls.SecretArguments;
import io.akkord.execution.code.ClassPath;
import io.akkord.execution.code.CodeStore;
import io.akkord.execution.log.Notice;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Keeps the worker processes of a program running, a thread for each, and prints what they print as the program's own. One that
 * has ended is started again; the more often it fails to join, the later. Safe for use by several threads.
 */
@SuppressWarnings("SystemOut") // What tasks print goes where it would without processes.
final class WorkerProcesses implements AutoCloseable {

    private static final long FIRST_PAUSE_MILLIS = 200;
    private static final long LONGEST_PAUSE_MILLIS = 30_000;
    private static final long END_SECONDS = 10;

    private final List<String> command;
    private final byte[] settings;
    private final List<Thread> keepers = new ArrayList<>();
    private final List<CompletableFuture<Void>> firstStarts = new ArrayList<>();
    private volatile boolean closing;

    private WorkerProcesses(List<String> command, Config settings) {
        this.command = command;
        this.settings = (settings.root().render(ConfigRenderOptions.concise()) + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /** @param code where jars are put that are inside of the program's */
    static WorkerProcesses start(LocalPlan plan, Path code, HostPort coordinator) {
        WorkerProcesses all = new WorkerProcesses(command(plan, code), plan.worker(coordinator));
        for (int i = 0; i < plan.processes(); i++) {
            CompletableFuture<Void> first = new CompletableFuture<>();
            all.firstStarts.add(first);
            all.keepers.add(daemon(() -> all.keep(first)));
        }
        return all;
    }

    private static List<String> command(LocalPlan plan, Path code) {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(RestrictedAccess.options());
        command.addAll(plan.javaOptions());
        try {
            command.addAll(List.of(
                    "-cp",
                    ClassPath.of(WorkerMain.class.getClassLoader(), new CodeStore(code)),
                    WorkerMain.class.getName()));
        } catch (IOException e) {
            throw new NodeStartException("this program cannot have worker processes: " + e.getMessage(), e);
        }
        return command;
    }

    /** @throws NodeStartException if one has ended before it joined */
    void awaitReady() {
        firstStarts.forEach(Results::await);
    }

    private void keep(CompletableFuture<Void> first) {
        long pause = FIRST_PAUSE_MILLIS;
        try {
            while (true) {
                try {
                    String end = live(first);
                    if (Interruption.hasHappened()) {
                        return;
                    }
                    Notice.give(end + "; another one takes its place");
                    pause = FIRST_PAUSE_MILLIS;
                } catch (IOException e) {
                    String why = "a worker process did not start; check akkord.local.java-options. " + e.getMessage();
                    if (first.completeExceptionally(new NodeStartException(why, e))) {
                        return;
                    }
                    Notice.give(why);
                    pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS);
                }
                Thread.sleep(pause);
            }
        } catch (InterruptedException closed) {
            first.completeExceptionally(
                    new NodeStartException("the node was closed while its workers started", closed));
        }
    }

    /** Runs one process, and says how it ended; throws if it never joined. */
    private String live(CompletableFuture<Void> first) throws IOException, InterruptedException {
        SecretArguments arguments = new SecretArguments(
                command, Path.of(System.getProperty("java.io.tmpdir", ""), "akkord-option-" + UUID.randomUUID()));
        try {
            arguments.write();
            return live(first, arguments);
        } finally {
            arguments.delete();
        }
    }

    private String live(CompletableFuture<Void> first, SecretArguments arguments)
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(arguments.visible()).start();
        BlockingQueue<Optional<String>> failure = new LinkedBlockingQueue<>();
        daemon(() -> relay(process.inputReader(), line -> System.out.println(line)));
        daemon(() -> {
            failure.add(greet(process));
            relay(process.errorReader(), line -> System.err.println(line));
        });
        try {
            Optional<String> said = failure.take();
            arguments.delete();
            if (said.isPresent()) {
                throw new IOException(
                        "It ended with status " + process.waitFor() + Redaction.arguments(said.get(), command));
            }
            first.complete(null);
            return "worker process " + process.pid() + " has ended with status " + process.waitFor();
        } finally {
            end(process);
        }
    }

    /** Gives a process its settings; empty once it has joined, or what it said before it ended. */
    private Optional<String> greet(Process process) {
        StringBuilder said = new StringBuilder();
        try {
            process.getOutputStream().write(settings);
            process.getOutputStream().flush();
        } catch (IOException ended) {
            // It has said why.
        }
        try {
            for (String line; (line = process.errorReader().readLine()) != null; ) {
                if (line.endsWith(WorkerMain.READY)) {
                    return Optional.empty();
                }
                said.append('\n').append(line);
            }
        } catch (IOException e) {
            said.append('\n').append(e);
        }
        return Optional.of(said.toString());
    }

    /** Not what workers say of their coordinator's end. */
    private void relay(BufferedReader from, Consumer<String> to) {
        try (from) {
            HeapReserve.retry(() -> from.lines().filter(line -> !closing).forEach(to));
        } catch (IOException | UncheckedIOException ended) {
            // Its keeper tells of that.
        }
    }

    private static void end(Process process) throws InterruptedException {
        try {
            process.getOutputStream().close();
        } catch (IOException ended) {
            // As it is meant to.
        }
        if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "akkord-worker-process");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    void announceClose() {
        closing = true;
    }

    /** Waits until all have ended. */
    @Override
    public void close() {
        keepers.forEach(Thread::interrupt);
        try {
            for (Thread keeper : keepers) {
                keeper.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
