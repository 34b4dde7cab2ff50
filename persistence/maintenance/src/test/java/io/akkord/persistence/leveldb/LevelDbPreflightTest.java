package io.akkord.persistence.leveldb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.scratch.FileClaim;
import io.akkord.persistence.chain.HighWaterMark;
import io.akkord.persistence.ledger.LedgerNode;
import io.akkord.persistence.schema.SampleEvents;
import io.akkord.persistence.store.JournalUnavailableException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelDbPreflightTest {

    @TempDir
    Path directory;

    private Path journal() {
        return directory.resolve("a/b/journal");
    }

    private void assertRefused(String... parts) {
        assertThatThrownBy(() -> LevelDbPreflight.check(journal(), 0))
                .isInstanceOf(JournalUnavailableException.class)
                .hasMessageContainingAll(parts)
                .hasMessageNotContaining("\n");
    }

    private void write(int events) throws Exception {
        LevelDbPreflight.check(journal(), 0);
        try (LedgerNode node = LedgerNode.start(journal())) {
            LedgerNode.Live ledger = node.open("graph|one", 0, HighWaterMark.directoryBeside(journal()));
            for (int i = 0; i < events; i++) {
                node.write(ledger, SampleEvents.graph());
            }
        }
    }

    private Path only(String pattern) throws Exception {
        try (Stream<Path> files = Files.list(journal())) {
            return files.filter(file -> file.getFileName().toString().matches(pattern))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    void aMissingDirectoryIsMadeWithItsParents() throws Exception {
        LevelDbPreflight.check(journal(), 0);

        assertThat(LevelDbFiles.data(journal())).isEmpty();
    }

    @Test
    void aJournalThatWasClosedIsFine() throws Exception {
        write(3);

        assertThatCode(() -> LevelDbPreflight.check(journal(), 0)).doesNotThrowAnyException();
    }

    @Test
    void aFileInPlaceOfTheDirectoryIsNamed() throws Exception {
        Files.createDirectories(journal().getParent());
        Files.createFile(journal());

        assertRefused(journal().toString(), "is a file");
    }

    @Test
    void aFileInPlaceOfAParentIsNamed() throws Exception {
        Files.createFile(directory.resolve("a"));

        assertRefused(journal().toString(), directory.resolve("a") + " is a file");
    }

    @Test
    void tooLittleSpaceIsGivenInMebibytes() {
        assertThatThrownBy(() -> LevelDbPreflight.check(journal(), Long.MAX_VALUE))
                .isInstanceOf(JournalUnavailableException.class)
                .hasMessageContaining("MiB free, and needs 8796093022207 MiB");
    }

    @Test
    void aJournalThatAnotherProcessHasOpenNamesThatProcess() throws Exception {
        write(1);
        Process holder = LockHolder.start(journal().resolve("LOCK"));
        try {
            assertRefused("is open in process " + holder.pid());
            assertThatThrownBy(() -> LevelDbJournalReader.open(journal()))
                    .isInstanceOf(JournalUnavailableException.class)
                    .hasMessageContaining("process " + holder.pid());
        } finally {
            holder.getOutputStream().close();
            assertThat(holder.waitFor(60, TimeUnit.SECONDS)).isTrue();
        }
        LevelDbPreflight.check(journal(), 0);
    }

    @Test
    void aJournalThatThisProcessHasOpenStaysLocked() throws Exception {
        Files.createDirectories(journal());
        try (LedgerNode node = LedgerNode.start(journal())) {
            node.open("graph|one", 0, HighWaterMark.directoryBeside(journal()));
            assertRefused("is open in this process");
            assertThat(LevelDbLock.holder(journal()))
                    .isEqualTo(OptionalLong.of(ProcessHandle.current().pid()));
        }
    }

    @Test
    void aReservedJournalIsRefusedAlthoughTheKernelNamesNoHolder() {
        try (LevelDbLock reserved = LevelDbPreflight.reserve(journal(), 0, true)) {
            assertThat(LevelDbLock.holder(journal())).isEmpty();
            assertRefused("is open in this process");
        }
        LevelDbPreflight.check(journal(), 0);
    }

    @Test
    void aRefusalThroughALinkOrAnotherClassLoaderKeepsOtherProcessesOut() throws Exception {
        Path link = Files.createSymbolicLink(directory.resolve("link"), Files.createDirectories(journal()));
        URL[] api = {FileClaim.class.getProtectionDomain().getCodeSource().getLocation()};
        try (LevelDbLock held = LevelDbLock.hold(journal());
                URLClassLoader other = new URLClassLoader(api, null)) {
            assertThat(FileClaim.tryLock(link.resolve("LOCK"))).isNull();
            assertThat(other.loadClass(FileClaim.class.getName())
                            .getMethod("tryLock", Path.class)
                            .invoke(null, journal().resolve("LOCK")))
                    .isNull();

            assertThat(PreflightProcess.run(journal())).contains("is open in");
        }
    }

    @Test
    void aVersionThatCannotBeReadIsNotGuessed() throws Exception {
        write(1);
        Path version = HighWaterMark.directoryBeside(journal()).resolve("version");
        Files.delete(version);
        Files.createSymbolicLink(version, version);

        assertThatThrownBy(new LevelDbVersion(journal())::isCurrent)
                .hasMessageContaining("try again")
                .hasMessageNotContaining("delete");
    }

    @Test
    void theJavaEngineTakesOverSilentlyWhereTheNativeLibraryCannotBeUnpacked() throws Exception {
        write(1);

        assertThat(PreflightProcess.run(journal(), "-Djava.io.tmpdir=/nonexistent"))
                .endsWith("fine with JAVA")
                .doesNotContainIgnoringCase("leveldb");
    }

    @Test
    void aCreationThatWasBrokenOffIsBegunAgain() throws Exception {
        Files.write(Files.createDirectories(journal()).resolve("MANIFEST-000001"), new byte[3]);

        LevelDbPreflight.check(journal(), 0);
        write(1);
    }

    @Test
    void anEmptyCurrentIsFound() throws Exception {
        write(1);
        Files.write(journal().resolve("CURRENT"), new byte[0]);

        assertRefused("is incomplete", "CURRENT names \"\"");
    }

    @Test
    void aMissingCurrentIsFoundBeforeLevelDbMakesANewOne() throws Exception {
        write(1);
        Files.delete(journal().resolve("CURRENT"));

        assertRefused("CURRENT is missing");
        assertThat(journal().resolve("CURRENT")).doesNotExist();
    }

    @Test
    void aLostOrEmptyManifestIsFound() throws Exception {
        write(1);
        Path manifest = only("MANIFEST-.*");
        Files.write(manifest, new byte[0]);
        assertRefused("is empty");
        Files.delete(manifest);
        assertRefused("which is not an existing MANIFEST file");
    }

    @Test
    void damageOfTheManifestIsFoundByOpening() throws Exception {
        write(1);
        Path manifest = only("MANIFEST-.*");
        byte[] bytes = Files.readAllBytes(manifest);
        bytes[20] ^= 1;
        Files.write(manifest, bytes);

        assertRefused("cannot be opened", "Corruption");
    }

    @Test
    void aTableThatHidesTheIdsIsFoundByReadingThem() throws Exception {
        write(2);
        write(1);
        Path table = only(".*\\.sst");
        Files.write(table, java.util.Arrays.copyOf(Files.readAllBytes(table), 10));

        assertRefused("cannot be opened");
    }
}
