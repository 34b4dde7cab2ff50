package io.akkord.api.internal.os;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.common.jimfs.Configuration;
import com.google.common.jimfs.Jimfs;
import com.google.common.jimfs.PathNormalization;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileNamesTest {

    private static final List<String> NAMES = List.of("bill-aB3", "bill-Ab3", "bill-ab3", "42");

    private static FileSystem ignoringCase() {
        return Jimfs.newFileSystem(Configuration.unix().toBuilder()
                .setNameCanonicalNormalization(PathNormalization.CASE_FOLD_ASCII)
                .build());
    }

    private static Path filled(FileSystem system) throws IOException {
        Path store = Files.createDirectory(system.getPath("store"));
        for (String name : NAMES) {
            Files.writeString(FileNames.entryFor(store, name), name);
        }
        return store;
    }

    private static List<String> entries(Path store) throws IOException {
        try (Stream<Path> entries = Files.list(store)) {
            return entries.map(entry -> entry.getFileName().toString()).toList();
        }
    }

    @Test
    void namesThatDifferInLetterCaseGetEntriesOfTheirOwn() throws IOException {
        try (FileSystem system = ignoringCase()) {
            Path store = filled(system);

            for (String name : NAMES) {
                assertThat(Files.readString(FileNames.entryFor(store, name))).isEqualTo(name);
            }
            assertThat(entries(store)).map(FileNames::nameOf).containsExactlyInAnyOrderElementsOf(NAMES);
        }
    }

    @Test
    void entriesKeepTheirPlainNamesWhereLetterCaseCounts() throws IOException {
        try (FileSystem system = Jimfs.newFileSystem(Configuration.unix())) {
            assertThat(entries(filled(system))).containsExactlyInAnyOrderElementsOf(NAMES);
        }
    }

    @Test
    void aSubstituteIsStillFoundAfterTheOtherNameIsDeletedAndTheStoreHasMoved() throws IOException {
        try (FileSystem laptop = ignoringCase();
                FileSystem server = Jimfs.newFileSystem(Configuration.unix())) {
            Path store = filled(laptop);
            Files.delete(FileNames.entryFor(store, NAMES.get(0)));
            Path moved = Files.createDirectory(server.getPath("store"));
            for (String entry : entries(store)) {
                Files.copy(store.resolve(entry), moved.resolve(entry));
            }

            for (String name : NAMES.subList(1, NAMES.size())) {
                assertThat(Files.readString(FileNames.entryFor(store, name))).isEqualTo(name);
                assertThat(Files.readString(FileNames.entryFor(moved, name))).isEqualTo(name);
            }
        }
    }

    @Test
    void windowsForbidsDevicesLastDotsAndSomeCharacters() {
        assertThat(List.of("nul", "CON.txt", "com1", "a.", "a ", "a:b", "a*", "a\tb"))
                .allMatch(FileNames::isForbiddenOnWindows);
        assertThat(List.of("null", "console.txt", ".hidden", "a b", "+nul+0"))
                .noneMatch(FileNames::isForbiddenOnWindows);
    }

    @Test
    void aDirectoryThatCannotBeSearchedIsAnErrorAndNoMissingName() throws IOException {
        try (FileSystem system = ignoringCase()) {
            Path loop = Files.createSymbolicLink(system.getPath("loop"), system.getPath("loop"));

            assertThatIOException().isThrownBy(() -> FileNames.entryFor(loop, "bill"));
        }
    }

    @Test
    void aNameThatCannotExistIsMissing(@TempDir Path store) throws IOException {
        Path file = Files.createFile(store.resolve("file"));
        String longest = "a".repeat(250);

        assertThat(FileNames.entryFor(file, "bill")).isEqualTo(file.resolve("bill"));
        assertThat(FileNames.entryFor(store, longest)).isEqualTo(store.resolve(longest));
    }
}
