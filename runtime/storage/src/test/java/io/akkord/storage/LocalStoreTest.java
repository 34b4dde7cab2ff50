package io.akkord.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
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

        assertThatThrownBy(() -> storage.list(root)).hasMessageContainingAll("a.csv", "a link to nothing");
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
}
