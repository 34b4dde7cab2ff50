package io.akkord.cluster.scaling.local;

import io.akkord.cluster.scaling.Scaler;
import io.akkord.cluster.scaling.WorkerCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/** Workers as processes of this machine. They outlive the scaler: the next one finds them by a file each in the pool's folder. */
final class LocalScaler implements Scaler {
    private static final String LOG = ".log";
    private static final int KEPT_LOGS = 100;

    private final String pool;
    private final WorkerCommand command;
    private final double heapPercent;
    private final Path folder;
    private final Map<String, ProcessHandle> processes = new HashMap<>();
    private final Set<String> stopped = new HashSet<>();

    LocalScaler(String pool, WorkerCommand command, double heapPercent) throws IOException {
        this.pool = pool;
        this.command = command;
        this.heapPercent = heapPercent;
        this.folder = command.createFolder();
    }

    @Override
    public List<Instance> instances() throws IOException {
        List<Instance> instances = new ArrayList<>();
        for (String name : named(PidFile.ENDING)) {
            if (process(name).isPresent()) {
                instances.add(new Instance(name, stopped.contains(name) ? Phase.ENDING : Phase.RUNNING));
            } else {
                forget(name);
            }
        }
        return instances;
    }

    /** A child of this process is known for sure, also in the moment in which its launcher becomes Java. */
    private Optional<ProcessHandle> process(String name) throws IOException {
        ProcessHandle child = processes.get(name);
        return child == null ? pidFile(name).process() : Optional.of(child).filter(ProcessHandle::isAlive);
    }

    private void forget(String name) throws IOException {
        Files.deleteIfExists(pidFile(name).path());
        processes.remove(name);
        stopped.remove(name);
        List<Path> logsOfEnded = named(LOG).stream()
                .filter(each -> !Files.exists(pidFile(each).path()))
                .map(each -> folder.resolve(each + LOG))
                .sorted(Comparator.comparingLong(log -> -log.toFile().lastModified()))
                .toList();
        for (Path log : logsOfEnded.subList(Math.min(KEPT_LOGS, logsOfEnded.size()), logsOfEnded.size())) {
            Files.deleteIfExists(log);
        }
    }

    @Override
    public void start(int count) throws IOException {
        for (int i = 0; i < count; i++) {
            start(pool + "-" + UUID.randomUUID().toString().substring(0, 8));
        }
    }

    private void start(String name) throws IOException {
        List<String> words = new ArrayList<>(command.words());
        words.addAll(List.of("--set", command.labelled() + name));
        ProcessBuilder builder = new ProcessBuilder(words)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve(name + LOG).toFile());
        builder.environment().putAll(WorkerCommand.environment(heapPercent));
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            pidFile(name).write(process.toHandle());
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
        processes.put(name, process.toHandle());
    }

    @Override
    public void stop(String name) throws IOException {
        process(name).ifPresent(ProcessHandle::destroy);
        stopped.add(name);
    }

    @Override
    public int slotsEach() {
        return command.slots();
    }

    @Override
    public String logs() {
        return "the logs in " + folder;
    }

    private PidFile pidFile(String name) {
        return new PidFile(folder.resolve(name + PidFile.ENDING));
    }

    private List<String> named(String ending) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(file -> file.endsWith(ending))
                    .map(file -> file.substring(0, file.length() - ending.length()))
                    .sorted()
                    .toList();
        }
    }
}
