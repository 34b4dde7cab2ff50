package io.akkord.samples.privacy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.api.Task;
import io.akkord.api.internal.scratch.ScratchFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
@EnabledOnOs({OS.LINUX, OS.MAC})
public class DataDirectoriesTest {

    private static final String PRIVATE = "rwx------";
    private static final String OPEN = "rwxr-xr-x";
    private static final List<String> PARTS =
            List.of("journal", "journal-marks", "snapshots", "checkpoints", "code", "spill", "executing");

    @TempDir
    Path directory;

    private Path data;

    @BeforeEach
    void name() {
        data = directory.resolve("data");
    }

    public static String receipt(String card) {
        return card.repeat(1_000);
    }

    private LocalOptions options() {
        return LocalOptions.DEFAULT.withDirectory(data);
    }

    private static void run(LocalOptions options) {
        try (Session akkord = Akkord.local(options)) {
            assertThat(akkord.compute("order", Task.call(DataDirectoriesTest::receipt, "4111")))
                    .hasSize(4_000);
        }
    }

    private static String mode(Path path) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
    }

    private static Path opened(Path path) throws IOException {
        return Files.setPosixFilePermissions(Files.createDirectories(path), PosixFilePermissions.fromString(OPEN));
    }

    private void assertParts(String expected) throws IOException {
        for (String part : PARTS) {
            assertThat(mode(data.resolve(part))).as(part).isEqualTo(expected);
        }
    }

    @Test
    void newDirectoriesArePrivateAndOpenOnesBecomeSoUnlessTheyAreShared() throws IOException {
        run(options());
        assertThat(mode(data)).isEqualTo(PRIVATE);
        assertParts(PRIVATE);

        try (Stream<Path> all = Files.walk(data)) {
            for (Path each : all.filter(Files::isDirectory).toList()) {
                opened(each);
            }
        }
        run(options().withSetting("akkord.storage.shared", "on"));
        assertThat(mode(data)).isEqualTo(OPEN);
        assertParts(OPEN);

        run(options());
        assertThat(mode(data)).isEqualTo(PRIVATE);
        assertParts(PRIVATE);
    }

    @Test
    void directoriesThatAlsoServeOthersStayOpenAroundPrivateOnes() throws IOException {
        Files.writeString(opened(data).resolve("sales.csv"), "a");
        Path scratch = opened(directory.resolve("scratch"));

        try (Session akkord = Akkord.local(options().withSetting("akkord.storage.spill", scratch.toString()));
                Stream<Path> spilled = Files.list(scratch)) {
            assertThat(mode(spilled.findAny().orElseThrow())).isEqualTo(PRIVATE);
        }

        assertThat(List.of(mode(data), mode(scratch))).containsOnly(OPEN);
        assertThat(List.of(mode(data.resolve("journal")), mode(data.resolve("checkpoints"))))
                .containsOnly(PRIVATE);
    }

    @Test
    void anAuditTrailIsPrivateUnlessItIsALinkAsToADevice() throws IOException {
        Path trail = Files.createFile(directory.resolve("audit"));
        Files.setPosixFilePermissions(trail, PosixFilePermissions.fromString("rw-r--r--"));
        Path link = Files.createSymbolicLink(directory.resolve("stdout"), trail);

        run(options().withSetting("akkord.access.audit", link.toString()));
        assertThat(mode(trail)).isEqualTo("rw-r--r--");
        run(options().withSetting("akkord.access.audit", trail.toString()));
        assertThat(mode(trail)).isEqualTo("rw-------");
    }

    @Test
    void aStoreInADirectoryOfAllAccountsIsRefusedUnlessItIsShared() throws IOException {
        Path common = Files.createTempDirectory(Path.of("/tmp"), "akkord-common-");
        Files.setAttribute(common, "unix:mode", 01777);
        LocalOptions options = options().withSetting("akkord.storage.checkpoints", common.toString());
        try {
            assertThatThrownBy(() -> run(options))
                    .isInstanceOf(SettingsException.class)
                    .hasMessageContainingAll(common.toString(), "akkord.storage.shared = on");
            run(options.withSetting("akkord.storage.shared", "on"));

            assertThat(mode(common)).isEqualTo("rwxrwxrwx");
        } finally {
            ScratchFolder.delete(common);
        }
    }

    @Test
    void anExportAndTheJournalThatImportsItArePrivate() throws IOException {
        run(options());
        Path export = directory.resolve("order.graph");
        Path other = opened(directory.resolve("other"));

        Commands.run("journal", "export", "order", export.toString(), "--directory", data.toString());
        Commands.run("journal", "import", export.toString(), "--directory", other.toString());

        assertThat(mode(export)).isEqualTo("rw-------");
        assertThat(List.of(mode(other), mode(other.resolve("journal")), mode(other.resolve("checkpoints"))))
                .containsOnly(PRIVATE);
    }
}
