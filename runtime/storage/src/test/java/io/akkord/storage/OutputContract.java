package io.akkord.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.OutputFolder.Part;
import io.akkord.storage.store.Entry;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.RenamingStore;
import io.akkord.storage.store.Store;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** What an {@link OutputFolder} promises in every store, beside what the store does. */
abstract class OutputContract extends StoreContract {
    @Test
    void onlyTheTriesThatReachTheCommitAreSeenAndOnlyThen() throws IOException {
        OutputFolder folder = OutputFolder.open(root + "/out", false);
        folder.write("part-0.csv", of("lost try"));
        List<Part> parts = List.of(folder.write("part-0.csv", of("a")), folder.write("y=1/part-1.csv.gz", of("b")));

        assertThat(contents("/out")).isEmpty();
        assertThat(contents("/out/y=1/*")).isEmpty();
        List<StoredFile> files = OutputFolder.publish(folder, List.of(parts));
        assertThat(OutputFolder.publish(folder, List.of(parts))).isEqualTo(files);
        assertThat(everything()).hasSize(3);
        folder.write("part-0.csv", of("late try"));

        assertThat(contents("/out")).containsExactly("a", "b");
        assertThat(contents("/out/y=1/part-1*.csv.gz")).containsExactly("b");
    }

    @Test
    void oldContentStaysUntilTheCommitAndMayBeOverwrittenOnlyIfAsked() throws IOException {
        write("out/old.csv", "old");

        assertThatThrownBy(() -> OutputFolder.open(root + "/out", false))
                .isInstanceOf(FileAlreadyExistsException.class)
                .hasMessageContaining(root + "/out");
        OutputFolder folder = OutputFolder.open(root + "/out", true);
        Part part = folder.write("part-0.csv", of("new"));
        assertThat(contents("/out")).containsExactly("old");
        OutputFolder.publish(folder, List.of(List.of(part)));
        assertThat(contents("/out")).containsExactly("new");

        write("out/old.csv", "old");
        assertThat(contents("/out")).containsExactly("old", "new");
    }

    @Test
    void ofTwoWritingsThatMayNotOverwriteTheSecondFails() throws IOException {
        OutputFolder first = OutputFolder.open(root + "/out", false);
        OutputFolder second = OutputFolder.open(root + "/out", false);
        Part part = second.write("part-0.csv", of("second"));
        OutputFolder.publish(first, List.of(List.of(first.write("part-0.csv", of("first")))));

        assertThatThrownBy(() -> OutputFolder.publish(second, List.of(List.of(part))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(root + "/out");
        assertThat(contents("/out")).containsExactly("first");
    }

    @Test
    void aPartThatIsGoneFailsTheCommitAndLeavesTheOldContent() throws IOException {
        write("out/old.csv", "old");
        OutputFolder folder = OutputFolder.open(root + "/out", true);
        List<Part> parts = List.of(folder.write("a.csv", of("a")), new Part("b.csv", "0123456789abcdef"));

        assertThatThrownBy(() -> OutputFolder.publish(folder, List.of(parts)))
                .hasMessageContaining("b.csv disappeared");
        assertThat(contents("/out")).containsExactly("old");
    }

    @Test
    void noPartLeadsOutOfItsFolder() {
        assertThatThrownBy(() -> new Part("../a.csv", "0123456789abcdef")).hasMessageContaining("../a.csv");
        assertThatThrownBy(() -> new Part("a.csv", "../other")).hasMessageContaining("../other");
        assertThatThrownBy(() -> new OutputFolder(root + "/out", true, "/../.."))
                .hasMessageContaining("/../..");
    }

    @Test
    void aWritingWithoutPartsGivesAnEmptyFolder() throws IOException {
        assertThat(OutputFolder.publish(OutputFolder.open(root + "/out", false), List.of()))
                .isEmpty();
    }

    /** Nothing if the pattern matches nothing. */
    List<String> contents(String pattern) throws IOException {
        List<String> contents = new ArrayList<>();
        try {
            for (StoredFile file : storage.list(root + pattern)) {
                contents.add(new String(bytes(file), UTF_8));
            }
        } catch (NoSuchFileException e) {
            assertThat(contents).isEmpty();
        }
        return contents;
    }

    /** Hidden files too, and those that are not committed, but not the id of a committed writing. */
    List<String> everything() throws IOException {
        List<String> paths = new ArrayList<>();
        addAll(Location.of(root), paths);
        paths.removeIf(path -> path.matches(".*/out/\\._SUCCESS\\.\\w+"));
        return paths;
    }

    private void addAll(Location folder, List<String> paths) throws IOException {
        for (Entry child : storage.store(folder).children(folder)) {
            if (child.isFolder()) {
                addAll(child.location(), paths);
            } else {
                paths.add(child.location().path());
            }
        }
    }

    /** For the stores that have permissions. */
    void overwriteWhatIsPrivate() throws IOException {
        RenamingStore store = (RenamingStore) storage.store(Location.of(root));
        Location out = Location.of(root + "/out");
        write("out/k=1/a", "old");
        write("out/k=2/a", "old");
        store.setMode(out, 0750);
        store.setMode(out.resolve("k=1"), 0700);
        store.setMode(out.resolve("k=1/a"), 0640);
        store.setMode(out.resolve("k=2/a"), 0664);
        write("out/k=1/a", "newer");

        OutputFolder folder = OutputFolder.open(out.url(), true);
        List<Part> parts =
                List.of(folder.write("k=1/b", of("x")), folder.write("k=2/b", of("x")), folder.write("k=3/b", of("x")));
        assertThat(modes(store, out, "../.out." + folder.id() + ".tries")).containsExactly(0700);
        OutputFolder.publish(folder, List.of(parts));

        assertThat(modes(store, out, "", "k=1", "k=3")).containsExactly(0750, 0700, 0700);
        assertThat(modes(store, out, "k=1/b", "k=2/b", "k=3/b")).containsExactly(0640, 0664, 0640);
    }

    static List<Integer> modes(RenamingStore store, Location folder, String... paths) throws IOException {
        List<Integer> modes = new ArrayList<>();
        for (String path : paths) {
            modes.add(store.permissions(folder.resolve(path)).orElseThrow().mode());
        }
        return modes;
    }

    /** Slow, so it is run once for each kind of committer. */
    void cutACommitOffAtEachStep() throws IOException {
        boolean wasCut = true;
        for (int steps = 0; wasCut; steps++) {
            root = newFolder();
            write("out/old-0.csv", "old");
            write("out/y=0/old-1.csv", "older");
            OutputFolder folder = OutputFolder.open(root + "/out", true);
            List<Part> parts = List.of(folder.write("a.csv", of("a")), folder.write("y=1/b.csv", of("b")));

            wasCut = isCutOff(folder, parts, steps);

            List<String> seen = contents("/out");
            if (seen.isEmpty()) {
                // Between two renames there is no folder, which is an error for readers.
                assertThatThrownBy(() -> storage.list(root + "/out")).isInstanceOf(NoSuchFileException.class);
            } else {
                assertThat(seen).as("after %d steps", steps).isIn(List.of("old", "older"), List.of("a", "b"));
            }
            OutputFolder.publish(folder, List.of(parts));
            assertThat(contents("/out")).as("after %d steps", steps).containsExactly("a", "b");
            assertThat(everything()).as("after %d steps", steps).hasSize(3);
            assertThat(wasCut || steps > 2).isTrue();
        }
    }

    /** Commits with a store that makes only so many changes, as if its process were killed then. */
    private boolean isCutOff(OutputFolder folder, List<Part> parts, int steps) throws IOException {
        Location target = Location.of(folder.url());
        Store store = storage.store(target);
        AtomicInteger left = new AtomicInteger(steps);
        InvocationHandler mortal = (proxy, method, arguments) -> {
            if (method.getName().matches("write|rename|delete.*") && left.getAndDecrement() <= 0) {
                throw new CancellationException();
            }
            return method.invoke(store, arguments);
        };
        Class<?>[] kinds = store.getClass().getInterfaces();
        try {
            folder.committer((Store) Proxy.newProxyInstance(Store.class.getClassLoader(), kinds, mortal), target)
                    .commit(parts);
            return false;
        } catch (CancellationException e) {
            return true;
        }
    }
}
