package io.akkord.samples.released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What users and their stored graphs rely on, one promise a line. All lists stand in one file, where each line begins with the
 * name of its list.
 */
public final class ReleasedList {

    private static final Path FILE = Path.of("src/test/resources/released.txt");
    private static final boolean ADD = "add".equals(System.getProperty("released"));

    private final String start;

    public ReleasedList(String name) {
        this.start = name + " ";
    }

    public List<String> lines() throws IOException {
        return Files.readAllLines(FILE).stream()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }

    /** Fails if the list has what there is not. With the property, which is set for a release, what is new is added to it. */
    void check(Collection<String> present, String relyOnIt) throws IOException {
        SortedSet<String> gone = new TreeSet<>(lines());
        gone.removeAll(present);
        if (ADD) {
            SortedSet<String> all = new TreeSet<>(Files.readAllLines(FILE));
            present.forEach(line -> all.add(start + line));
            Files.write(FILE, all);
        }
        assertThat(gone)
                .as(
                        "gone, but in samples/%s: %s rely on it. Put it back; only if that cannot be, delete the lines from"
                                + " the file, and say in the commit and the changelog what to do instead",
                        FILE, relyOnIt)
                .isEmpty();
    }
}
