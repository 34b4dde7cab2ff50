package io.akkord.api;

import java.nio.file.Path;
import java.util.List;

/**
 * What a worker gives the operations that it runs.
 *
 * @param scratch a folder for temporary files; who makes one deletes it
 * @param workingMemory bytes that all running operations together may fill before they spill
 * @param slots how many operations run at a time
 * @param allowedFiles folders and URLs below which tables and bags may read and write; {@code *} for all
 */
public record TaskEnvironment(Path scratch, long workingMemory, int slots, List<String> allowedFiles) {
    /** That of the task which this thread runs. */
    public static TaskEnvironment current() {
        Runtime jvm = Runtime.getRuntime();
        return new TaskEnvironment(
                Path.of(System.getProperty("java.io.tmpdir")),
                jvm.maxMemory() / 2,
                jvm.availableProcessors(),
                List.of("*"));
    }
}
