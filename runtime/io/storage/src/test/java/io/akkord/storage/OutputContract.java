package io.akkord.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.Listing;
import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.OutputFolder.Part;
import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.RenamingStore;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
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
    void ofTwoOverlappingOverwritesTheLaterFailsAndLeavesNothingVisible() throws IOException {
        for (String content : List.of("created", "replaced")) {
            OutputFolder late = OutputFolder.open(root + "/out", true);
            overwrite("/out", content);
            List<Part> parts = List.of(late.write("a.csv", of("late")));

            assertThatThrownBy(() -> OutputFolder.publish(late, List.of(parts)))
                    .hasMessageContainingAll(root + "/out", "another writer");
            assertThat(contents("/out")).containsExactly(content);
        }
        overwrite("/out", "last");
        assertThat(everything()).hasSize(2);
    }

    @Test
    void anOverwriteDeletesNeitherAPartitionNorAFileThatWasAddedMeanwhile() throws IOException {
        overwrite("/out/day=1", "1");
        OutputFolder beforePartition = OutputFolder.open(root + "/out", true);
        overwrite("/out/day=2", "2");
        assertThatThrownBy(() -> OutputFolder.publish(beforePartition, List.of()))
                .hasMessageContaining("another writer");

        OutputFolder beforeFile = OutputFolder.open(root + "/out", true);
        write("out/day=3/a.csv", "3");
        assertThatThrownBy(() -> OutputFolder.publish(beforeFile, List.of())).hasMessageContaining("another writer");
        assertThat(contents("/out")).containsExactly("1", "2", "3");
    }

    @Test
    void onePartitionOfAnOutputCanBeReplacedOrEmptied() throws IOException {
        OutputFolder all = OutputFolder.open(root + "/out", false);
        OutputFolder.publish(
                all, List.of(List.of(all.write("day=1/a.csv", of("1")), all.write("day=2/a.csv", of("2")))));
        overwrite("/out/day=2", "new");
        assertThat(contents("/out")).containsExactly("1", "new");
        OutputFolder.publish(OutputFolder.open(root + "/out/day=2", true), List.of());
        assertThat(contents("/out/*/*.csv")).containsExactly("1");
    }

    @Test
    void aRepeatedCommitSucceedsWithoutDisturbingLaterWriters() throws IOException {
        OutputFolder first = OutputFolder.open(root + "/out", true);
        List<List<Part>> parts = List.of(List.of(first.write("a.csv", of("first"))));
        OutputFolder.publish(first, parts);
        OutputFolder second = OutputFolder.open(root + "/out", true);
        Part part = second.write("a.csv", of("second"));

        OutputFolder.publish(first, parts);
        OutputFolder.publish(second, List.of(List.of(part)));
        overwrite("/out", "third");
        OutputFolder.publish(first, parts);
        assertThat(contents("/out")).containsExactly("third");
    }

    @Test
    void aWriteThatRelease03BeganCanBeCommitted() throws IOException {
        overwrite("/out", "old");
        OutputFolder stored = new OutputFolder(root + "/out", true, "9f3c56789abcdef0");
        OutputFolder.publish(stored, List.of(List.of(stored.write("a.csv", of("new")))));
        assertThat(contents("/out")).containsExactly("new");
    }

    void overwrite(String path, String content) throws IOException {
        OutputFolder folder = OutputFolder.open(root + path, true);
        OutputFolder.publish(folder, List.of(List.of(folder.write("a.csv", of(content)))));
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

            for (String pattern : List.of("/out", "", "/**/*.csv", "/{out,none}")) {
                assertThat(contents(pattern))
                        .as("%s after %d steps", pattern, steps)
                        .isIn(List.of("old", "older"), List.of("a", "b"));
            }
            OutputFolder.publish(folder, List.of(parts));
            assertThat(contents("/out")).as("after %d steps", steps).containsExactly("a", "b");
            assertThat(everything()).as("after %d steps", steps).hasSize(3);
            assertThat(wasCut || steps > 2).isTrue();
        }
    }

    /** Runs a rival's whole commit before each change that a commit makes, in a new and in an existing directory. */
    void overtakeACommitAtEachStep() throws IOException {
        for (boolean exists : List.of(false, true)) {
            int steps = 0;
            while (isOvertaken(exists, steps)) {
                steps++;
            }
            assertThat(steps).isGreaterThan(1);
        }
    }

    private boolean isOvertaken(boolean exists, int steps) throws IOException {
        root = newFolder();
        if (exists) {
            overwrite("/out", "old");
        }
        OutputFolder slow = OutputFolder.open(root + "/out", true);
        OutputFolder rival = OutputFolder.open(root + "/out", true);
        List<Part> slowParts = List.of(slow.write("a.csv", of("slow")));
        List<Part> rivalParts = List.of(rival.write("a.csv", of("rival")));
        List<String> winners = new ArrayList<>();
        AtomicInteger left = new AtomicInteger(steps);

        compete("slow", winners, slow, slowParts, () -> {
            if (left.getAndDecrement() == 0) {
                compete("rival", winners, rival, rivalParts, () -> {});
            }
        });

        assertThat(winners).as("after %d steps", steps).hasSize(1).isEqualTo(contents("/out"));
        assertThat(everything())
                .as("what other programs read after %d steps", steps)
                .filteredOn(path -> path.matches(".*/out/.*csv"))
                .hasSize(1);
        return left.get() < 0;
    }

    /** Runs a whole write of a partition before each change that a commit of its directory makes, and the other way round. */
    void overtakeANestedCommitAtEachStep(int mostWinners) throws IOException {
        for (boolean isPartitionSlow : List.of(false, true)) {
            int steps = 0;
            while (isOvertakenByNested(isPartitionSlow, steps, mostWinners)) {
                steps++;
            }
            assertThat(steps).isGreaterThan(1);
        }
    }

    private boolean isOvertakenByNested(boolean isPartitionSlow, int steps, int mostWinners) throws IOException {
        root = newFolder();
        overwrite("/out/day=1", "old");
        overwrite("/out/day=2", "old");
        OutputFolder all = OutputFolder.open(root + "/out", true);
        OutputFolder partition = OutputFolder.open(root + "/out/day=1", true);
        OutputFolder slow = isPartitionSlow ? partition : all;
        OutputFolder rival = isPartitionSlow ? all : partition;
        List<OutputFolder> winners = new ArrayList<>();
        AtomicInteger left = new AtomicInteger(steps);

        competeNested(slow, winners, () -> {
            if (left.getAndDecrement() == 0) {
                competeNested(rival, winners, () -> {});
            }
        });

        String others = winners.contains(all) ? "all" : "old";
        List<List<String>> allowed = new ArrayList<>();
        allowed.add(List.of(winners.contains(partition) ? "day" : others, others));
        if (winners.size() == 2) {
            allowed.add(List.of("all", "all"));
        }
        String moment = slow.url() + " after " + steps + " steps";
        assertThat(winners).as(moment).hasSizeBetween(1, mostWinners);
        try {
            assertThat(contents("/out")).as(moment).isIn(allowed);
        } catch (FileSystemException e) {
            // The clean-up of one commit has deleted a file of the other.
            assertThat(winners).as(moment).hasSize(2);
            assertThat(e).hasMessageContaining("is missing, although");
        }
        return left.get() < 0;
    }

    private void competeNested(OutputFolder folder, List<OutputFolder> winners, Step beforeChange) {
        try {
            List<Part> parts = folder.url().endsWith("/out")
                    ? List.of(folder.write("day=1/a.csv", of("all")), folder.write("day=2/a.csv", of("all")))
                    : List.of(folder.write("a.csv", of("day")));
            commit(folder, parts, beforeChange);
            winners.add(folder);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("another writer");
        }
    }

    private void compete(String name, List<String> winners, OutputFolder folder, List<Part> parts, Step beforeChange) {
        try {
            commit(folder, parts, beforeChange);
            winners.add(name);
        } catch (IOException e) {
            assertThat(e).hasMessageContaining("another writer");
        }
    }

    /** Commits with a store that makes only so many changes, as if its process were killed then. */
    boolean isCutOff(OutputFolder folder, List<Part> parts, int steps) throws IOException {
        AtomicInteger left = new AtomicInteger(steps);
        try {
            commit(folder, parts, () -> {
                if (left.getAndDecrement() <= 0) {
                    throw new CancellationException();
                }
            });
            return false;
        } catch (CancellationException e) {
            return true;
        }
    }

    /** Commits until the target has been moved away, as if the process were killed between the two renames. */
    void cutOffBetweenRenames(OutputFolder folder, List<Part> parts) throws IOException {
        Location target = Location.of(folder.url());
        Store store = storage.store(target);
        Store dying = observed(store, "rename", () -> {
            if (store.stat(target).isEmpty()) {
                throw new CancellationException();
            }
        });
        assertThatThrownBy(() -> folder.committer(dying, target).commit(parts))
                .isInstanceOf(CancellationException.class);
    }

    /** For the stores that rename. */
    void abandonAReplacementBetweenItsRenames() throws IOException {
        write("out/day=1/k=1/a.csv", "1");
        write("out/day=2/k=1/a.csv", "2");
        OutputFolder abandoned = OutputFolder.open(root + "/out/day=2", true);
        cutOffBetweenRenames(abandoned, List.of(abandoned.write("a.csv", of("abandoned"))));

        for (String pattern : List.of("/out", "/out/*/*/*.csv", "/out/day={1,2}/k=1", "/out/{day=1,day=2}/k=1/a.csv")) {
            assertThat(contents(pattern)).as(pattern).containsExactly("1", "2");
        }
        Listing listing = Listing.of(storage, root + "/out/day=2");
        assertThat(listing.files()).extracting(StoredFile::url).containsExactly(root + "/out/day=2/k=1/a.csv");
        assertThat(listing.warnings()).singleElement().asString().contains("interrupted");
        assertThatThrownBy(() -> OutputFolder.open(root + "/out/day=2/k=1", false))
                .isInstanceOf(FileAlreadyExistsException.class);
        assertThat(storage.names(root + "/out")).contains("day=2");
        overwrite("/out/day=2", "new");
        assertThat(everything()).noneMatch(path -> path.contains(abandoned.id() + ".commit"));
        assertThat(contents("/out")).containsExactly("1", "new");
    }

    interface Step {
        void run() throws IOException;
    }

    /** Returns a store that runs a step before each call of some methods. */
    static Store observed(Store store, String methods, Step before) {
        InvocationHandler handler = (proxy, method, arguments) -> {
            if (method.getName().matches(methods)) {
                before.run();
            }
            try {
                return method.invoke(store, arguments);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        };
        return (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), store.getClass().getInterfaces(), handler);
    }

    private void commit(OutputFolder folder, List<Part> parts, Step beforeChange) throws IOException {
        Location target = Location.of(folder.url());
        folder.committer(observed(storage.store(target), "write|copy|rename|replace|delete.*", beforeChange), target)
                .commit(parts);
    }

    @Test
    void aPartOfAnotherSizeIsNotCommittedAndTheOldContentStays() throws IOException {
        overwrite("/out", "old");
        OutputFolder folder = OutputFolder.open(root + "/out", true);
        Part part = folder.write("a.csv", of("new rows"));
        Storage storage = Storage.unguarded();
        for (StoredFile file : storage.files(root, Integer.MAX_VALUE)) {
            if (file.name().endsWith(part.attempt())) {
                storage.write(file.url(), of("new"));
            }
        }

        assertThatThrownBy(() -> OutputFolder.publish(folder, List.of(List.of(part))))
                .hasMessageContaining("a.csv has 3 bytes instead of 8");
        assertThat(contents("/out")).containsExactly("old");
    }
}
