package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.store.LocalStore;
import io.akkord.storage.store.Location;
import io.akkord.storage.store.Permissions;
import io.akkord.storage.store.RenamingStore;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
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
        storage.write(root + "/a", out -> assertThat(
                        modes(disk, Location.of(root), storage.names(root).toArray(String[]::new)))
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
}
