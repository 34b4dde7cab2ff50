package io.akkord.samples.upgrade;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** What is where in the directory of a run, beside what the cluster keeps there. */
record Layout(Path root) {

    static Layout make(Path directory) throws IOException {
        Layout layout = new Layout(directory.toAbsolutePath());
        Files.createDirectories(layout.logs());
        Files.createDirectories(layout.witnesses());
        return layout;
    }

    /** Of nodes, clients and commands. */
    Path logs() {
        return root.resolve("logs");
    }

    Path log(String name) {
        return logs().resolve(name + ".log");
    }

    /** A file for each graph, by its name. */
    Path witnesses() {
        return root.resolve("witness");
    }

    /** The settings that lead to the journal. */
    Path conf() {
        return root.resolve("journal.conf");
    }
}
