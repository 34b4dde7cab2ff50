package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.OutputFolder;
import io.akkord.storage.internal.Walk;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.RenamingStore;
import io.akkord.storage.internal.store.Store;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalStoreTest extends OutputContract {
    @TempDir
    Path directory;

    @Override
    String newFolder() throws IOException {
        return Files.createTempDirectory(directory.toRealPath(), "root").toString();
    }

    @Test
    void aCommitThatIsCutOffAtAnyStepShowsOldOrNewAndEndsWhenRepeated() throws IOException {
        cutACommitOffAtEachStep();
    }

    @Test
    void aListingEndsOnlyWhenAFurtherChangeWouldGetAnotherModificationTime() throws IOException {
        Instant wholeSecond = Instant.now().truncatedTo(ChronoUnit.SECONDS).minusSeconds(1);
        Path file = Files.setLastModifiedTime(
                Files.writeString(directory.resolve("a.csv"), "1"), FileTime.from(wholeSecond));

        assertThat(storage.list(file.toString())).hasSize(1);
        assertThat(Instant.now()).isAfter(wholeSecond.plusSeconds(2));
    }

    @Test
    void aFolderWhoseReplacementWasAbandonedKeepsItsFormerContents() throws IOException {
        abandonAReplacementBetweenItsRenames();
    }

    @Test
    void aCommitGoesOnIfAnotherWriteBeginsBetweenItsRenames() throws IOException {
        overwrite("/out", "old");
        Location target = Location.of(root + "/out");
        OutputFolder folder = OutputFolder.open(target.url(), true);
        List<OutputFolder> rivals = new ArrayList<>();
        Store store = observed(new LocalStore(), "rename", () -> {
            if (rivals.isEmpty() && Files.notExists(target.toPath())) {
                rivals.add(OutputFolder.open(target.url(), true));
            }
        });

        folder.committer(store, target).commit(List.of(folder.write("a.csv", of("new"))));

        assertThatThrownBy(() -> OutputFolder.publish(rivals.get(0), List.of())).hasMessageContaining("another writer");
        assertThat(contents("/out")).containsExactly("new");
    }

    @Test
    void aListingHasOneVersionOfADayWhereverTheTwoRenamesFallBetweenItsRequests() throws IOException {
        int first = 0;
        while (isReplacedWhileListed(first, first)) {
            int second = first + 1;
            while (second < first + 4 && isReplacedWhileListed(first, second)) {
                second++;
            }
            first++;
        }
        assertThat(first).isGreaterThanOrEqualTo(8);
    }

    /** Returns false if the listing has ended before the second rename. */
    private boolean isReplacedWhileListed(int firstRename, int secondRename) throws IOException {
        Path sales = Path.of(newFolder());
        Path swap = sales.resolve(".day=2.0123456789abcdef.commit");
        for (Path file : List.of(
                sales.resolve("day=2/k=1/a.csv"),
                sales.resolve("day=2/k=2/a.csv"),
                swap.resolve("new/k=1/b.csv"),
                swap.resolve("new/k=3/b.csv"),
                swap.resolve("new/._SUCCESS.0123456789abcdef"))) {
            Files.createDirectories(file.getParent());
            Files.createFile(file);
        }
        AtomicInteger requests = new AtomicInteger();
        Store store = observed(new LocalStore(), "children", () -> {
            if (requests.get() == firstRename) {
                Files.move(sales.resolve("day=2"), swap.resolve("old"));
            }
            if (requests.getAndIncrement() == secondRename) {
                Files.move(swap.resolve("new"), sales.resolve("day=2"));
                storage.delete(swap.toString());
            }
        });
        Walk walk = new Walk(store, storage.guard());

        walk.add(Location.of(sales).resolve("*/*/*.csv"));

        assertThat(walk.files().stream()
                        .map(file -> Location.of(sales).relative(file.location()))
                        .toList())
                .as("renames before the requests %d and %d", firstRename, secondRename)
                .isIn(List.of("day=2/k=1/a.csv", "day=2/k=2/a.csv"), List.of("day=2/k=1/b.csv", "day=2/k=3/b.csv"));
        return requests.get() > secondRename;
    }

    @Test
    void aLinkLeadsNobodyOutOfWhatIsAllowed() throws IOException {
        write("open/a", "x");
        write("closed/b", "y");
        Files.createSymbolicLink(Path.of(root, "open/link"), Path.of(root, "closed"));
        Storage guarded = Storage.allowing(List.of(root + "/open"));

        assertThat(guarded.list(root + "/open/a")).hasSize(1);
        for (String pattern : List.of("/open", "/open/link/b", "/open/../closed", "/open/{a,../closed/b}", "/*/b")) {
            assertThatThrownBy(() -> guarded.list(root + pattern), pattern)
                    .isInstanceOf(AccessDeniedException.class)
                    .hasMessageContaining("akkord.files.allow");
        }
        assertThatThrownBy(() -> guarded.write(root + "/open/link/new", of("z")))
                .isInstanceOf(AccessDeniedException.class);
    }

    @Test
    void aLinkToNothingIsAnErrorAndNotAFileLess() throws IOException {
        Files.createSymbolicLink(Path.of(root, "a.csv"), Path.of(root, "gone"));

        assertThatThrownBy(() -> storage.list(root)).hasMessageContainingAll("a.csv", "a broken link");
    }

    @Test
    void partsHaveVisibleNamesWithinTheFolderAndEachItsOwn() throws IOException {
        OutputFolder folder = OutputFolder.open(root + "/out", false);

        for (String name : List.of("../a", "/a", "_SUCCESS", "")) {
            assertThatThrownBy(() -> folder.write(name, of("x")), name).isInstanceOf(IllegalArgumentException.class);
        }
        assertThatThrownBy(() -> OutputFolder.publish(
                        folder, List.of(List.of(folder.write("a", of("x")), folder.write("a", of("y"))))))
                .hasMessageContaining("Two parts");
    }

    @Test
    void anUnknownSchemeIsAnsweredWithTheKnownOnes() {
        assertThatThrownBy(() -> storage.list("nothing://a/b")).hasMessageContainingAll("nothing:", "s3:", "hdfs:");
    }

    @Test
    void overwritingKeepsThePermissionsOfFilesAndFolders() throws IOException {
        overwriteWhatIsPrivate();
    }

    @Test
    void theDraftOfAPrivateFileIsPrivateAndSoIsAFileThatIsMovedOverIt() throws IOException {
        LocalStore disk = new LocalStore();
        write("a", "old");
        disk.setMode(Location.of(root + "/a"), 0600);
        storage.write(
                root + "/a",
                out -> assertThat(modes(
                                disk, Location.of(root), storage.names(root).toArray(String[]::new)))
                        .containsExactly(0600, 0600));
        write("b", "new");
        storage.move(root + "/b", root + "/a");
        assertThat(modes(disk, Location.of(root), "a")).containsExactly(0600);
    }

    @Test
    void theRightsOfAGroupThatCannotBeKeptDoNotPassToAnother() throws IOException {
        RenamingStore unprivileged = (RenamingStore) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {RenamingStore.class}, (proxy, method, arguments) -> {
                    if (method.getName().matches("setGroup|setOwner")) {
                        throw new AccessDeniedException("a");
                    }
                    return method.invoke(new LocalStore(), arguments);
                });
        write("a", "x");
        new Permissions(0660, "54321", "54321").applyTo(unprivileged, Location.of(root + "/a"));
        assertThat(modes(unprivileged, Location.of(root), "a")).containsExactly(0600);
    }

    @Test
    void writingFollowsLinksButNotOutOfWhatIsAllowed() throws IOException {
        Path link = Files.createSymbolicLink(
                Files.createDirectory(Path.of(root, "open")).resolve("latest"), Path.of("../next"));
        Files.createSymbolicLink(Path.of(root, "next"), Path.of("a"));
        for (String content : List.of("created", "replaced")) {
            assertThatThrownBy(() -> Storage.allowing(List.of(root + "/open")).write(link.toString(), of("x")))
                    .isInstanceOf(FileSystemException.class);
            write("open/latest", content);
            assertThat(text("a")).isEqualTo(content);
            assertThat(link).isSymbolicLink();
        }
    }

    @Test
    void markersAreEmptyAndACommitOfRelease02CanBeRepeated() throws IOException {
        OutputFolder folder = OutputFolder.open(root + "/out", false);
        List<List<OutputFolder.Part>> parts = List.of(List.of(folder.write("a", of("x"))));
        List<StoredFile> files = OutputFolder.publish(folder, parts);
        assertThat(storage.files(root + "/out", 1))
                .filteredOn(file -> file.size() > 0)
                .isEqualTo(files);

        Files.delete(Path.of(root, "out/._SUCCESS." + folder.id()));
        write("out/_SUCCESS", folder.id());
        assertThat(OutputFolder.publish(folder, parts)).isEqualTo(files);
    }

    @Test
    void exactlyOneOfTwoInterleavedCommitsSucceedsAndItsDataStays() throws IOException {
        overtakeACommitAtEachStep();
    }

    @Test
    void exactlyOneOfTheCommitsToADirectoryAndToItsPartitionSucceeds() throws IOException {
        overtakeANestedCommitAtEachStep(1);
    }

    @Test
    void aPartitionsWriterDoesNotHideADirectoryWhoseCommitWasInterrupted() throws IOException {
        write("out/day=1/a.csv", "1");
        OutputFolder partition = OutputFolder.open(root + "/out/day=2", false);
        OutputFolder all = OutputFolder.open(root + "/out", true);
        cutOffBetweenRenames(all, List.of());

        OutputFolder.publish(partition, List.of(List.of(partition.write("a.csv", of("2")))));

        assertThat(contents("/out")).containsExactly("1", "2");
    }

    @Test
    void aCommitSucceedsIfItsDirectoryIsCreatedAnewBetweenItsRenames() throws IOException {
        write("out/day=1/a.csv", "old");
        OutputFolder all = OutputFolder.open(root + "/out", true);
        List<OutputFolder.Part> parts = List.of(all.write("a.csv", of("new")));
        Location target = Location.of(all.url());
        AtomicInteger left = new AtomicInteger(1);
        Store racing = observed(storage.store(target), "rename", () -> {
            if (Files.notExists(target.toPath()) && left.getAndDecrement() > 0) {
                Files.createDirectories(target.toPath().resolve(".day=2.0123456789abcdef.tries"));
            }
        });

        all.committer(racing, target).commit(parts);

        assertThat(contents("/out")).containsExactly("new");
    }
}
