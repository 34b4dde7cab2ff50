package io.akkord.samples.sweeps;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** A temporary directory into which the samples post their letters. */
record Outbox(String directory) {
    static Outbox in(Path parent) throws IOException {
        return new Outbox(Files.createTempDirectory(parent, "outbox").toString());
    }

    /** Returns the texts in alphabetical order. */
    List<String> letters() throws IOException {
        List<String> letters = new ArrayList<>();
        try (var files = Files.newDirectoryStream(Path.of(directory), "*.txt")) {
            for (Path file : files) {
                letters.add(Files.readString(file));
            }
        }
        Collections.sort(letters);
        return letters;
    }
}
