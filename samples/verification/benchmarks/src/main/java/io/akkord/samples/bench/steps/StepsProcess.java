package io.akkord.samples.bench.steps;

import io.akkord.api.AkkordException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One system's JVM, in which {@link Callers} answers each request. It ends after a wrong result, and with its input.
 */
final class StepsProcess implements AutoCloseable {

    private static final int ANSWER_MINUTES = 10;
    private static final int END_SECONDS = 10;
    private static final double NANOS_A_MILLI = 1e6;

    private final String name;
    private final Path log;
    private final Process process;
    private Duration age = Duration.ZERO;

    /** Starts the command in a new folder of this name. */
    StepsProcess(String name, ProcessBuilder command, Path parent) throws IOException {
        Path directory = Files.createDirectory(parent.resolve(name));
        this.name = name;
        this.log = directory.resolve("log");
        this.process = command.directory(directory.toFile())
                .redirectError(log.toFile())
                .start();
    }

    String name() {
        return name;
    }

    /** The time of all its turns, the first of which includes its start. */
    Duration age() {
        return age;
    }

    Duration cpuTime() {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }

    /** Gives it one turn with one caller that never pauses, and returns the milliseconds of each run. */
    List<Double> turn(Workload workload, int length, Duration time) {
        return turn(workload, length, time, 1, Duration.ZERO);
    }

    /** Each caller runs at least one workflow, and starts one in each period unless that is zero. */
    List<Double> turn(Workload workload, int length, Duration time, int callers, Duration period) {
        long began = System.nanoTime();
        String answer = ask(workload + " " + workload.steps(length) + " " + time.toMillis() + " " + callers + " "
                + period.toMillis());
        age = age.plusNanos(System.nanoTime() - began);
        return Stream.of(answer.split(" "))
                .skip(1)
                .map(nanos -> Long.parseLong(nanos) / NANOS_A_MILLI)
                .toList();
    }

    private String ask(String request) {
        String failure = name + " has ended, or gave no answer in " + ANSWER_MINUTES + " minutes; see " + log;
        try {
            process.outputWriter(StandardCharsets.UTF_8)
                    .append(request)
                    .append('\n')
                    .flush();
        } catch (IOException e) {
            throw new AkkordException(failure, e);
        }
        return CompletableFuture.supplyAsync(() -> process.inputReader(StandardCharsets.UTF_8)
                        .lines()
                        .filter(line -> line.startsWith(Callers.ANSWER))
                        .findFirst())
                .completeOnTimeout(Optional.empty(), ANSWER_MINUTES, TimeUnit.MINUTES)
                .join()
                .orElseThrow(() -> new AkkordException(failure));
    }

    @Override
    public void close() throws IOException {
        try {
            process.getOutputStream().close();
            process.onExit()
                    .completeOnTimeout(process, END_SECONDS, TimeUnit.SECONDS)
                    .join();
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }
}
