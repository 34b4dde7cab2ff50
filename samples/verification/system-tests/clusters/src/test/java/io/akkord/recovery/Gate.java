package io.akkord.recovery;

import io.akkord.cluster.survival.Straggling;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * Holds a program in the middle of its work until the fault has struck. It is a folder, so tasks can use it in any process.
 * Each held task takes a slot, so a program should hold only a few.
 */
public record Gate(String folder) {

    /** Reports that the program is under way, and returns the value once the gate is open. */
    public <T> T hold(T value) {
        arrive();
        Straggling.await(file("open"));
        return value;
    }

    /** Like {@link #hold}, but only if the condition holds. */
    public <T> T holdIf(boolean condition, T value) {
        return condition ? hold(value) : value;
    }

    /** Reports that the program is under way. */
    void arrive() {
        note("arrived", "");
    }

    boolean hasArrived() {
        return Files.exists(file("arrived"));
    }

    void open() {
        note("open", "");
    }

    /** Appends a line to a file that outlives every process: a witness of what really ran. */
    void note(String name, Object line) {
        try {
            Files.writeString(file(name), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<String> notes(String name) throws IOException {
        return Files.exists(file(name)) ? Files.readAllLines(file(name)) : List.of();
    }

    Path file(String name) {
        return Path.of(folder, name);
    }
}
