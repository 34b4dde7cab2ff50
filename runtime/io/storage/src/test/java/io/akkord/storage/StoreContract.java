package io.akkord.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.Storage.Content;
import io.akkord.storage.internal.FileVersions;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What every store that can be written promises. */
@Timeout(180)
abstract class StoreContract {
    /** More than two parts of an upload, and more than a block of a read. */
    static final byte[] LARGE = random((17 << 20) + 13);

    final Storage storage = Storage.unguarded();
    String root;

    /** The URL of a folder without files. */
    abstract String newFolder() throws IOException;

    @BeforeEach
    void makeRoot() throws IOException {
        root = newFolder();
    }

    @Test
    void aFileIsReplacedOnlyInTheVersionThatWasSeen() throws IOException {
        String url = root + "/a";
        for (byte[] bytes : List.of(new byte[1], new byte[2], LARGE)) {
            String seen = FileVersions.of(storage, url);

            assertThat(FileVersions.replace(storage, url, seen, Content.of(bytes)))
                    .isTrue();
            assertThat(FileVersions.replace(storage, url, seen, Content.of(new byte[3])))
                    .isFalse();
            assertThat(storage.stat(url).size()).isEqualTo(bytes.length);
        }
    }

    @Test
    void anyRangeHasTheBytesThatWereWritten() throws IOException {
        storage.write(root + "/a/large", Content.of(LARGE));
        StoredFile file = storage.stat(root + "/a/large");

        assertThat(storage.list(root)).containsExactly(file);
        assertThat(Arrays.mismatch(bytes(file), LARGE)).isEqualTo(-1);
        for (int offset : new int[] {0, 1, (8 << 20) - 1, LARGE.length - 7, LARGE.length}) {
            assertThat(storage.read(file, offset, 100))
                    .isEqualTo(Arrays.copyOfRange(LARGE, offset, Math.min(LARGE.length, offset + 100)));
        }
        assertThat(storage.read(file, LARGE.length + 5L, 1)).isEmpty();
    }

    @Test
    void anEmptyFileIsAFile() throws IOException {
        write("empty", "");

        assertThat(storage.list(root)).containsExactly(storage.stat(root + "/empty"));
        assertThat(text("empty")).isEmpty();
    }

    @Test
    void namesStayAsTheyAre() throws IOException {
        List<String> names = List.of(" x", "a b+c", "k=%2F 100%/#1&;", "zürich/東京.csv");
        for (String name : names) {
            write(name, name);
        }

        assertThat(names("")).isEqualTo(names);
        for (String name : names) {
            assertThat(text(name)).isEqualTo(name);
        }
    }

    @Test
    void patternsAndFoldersLeaveOutHiddenFiles() throws IOException {
        for (String name : List.of("d/a.csv", "d/b.json", "d/y=1/c.csv", "d/_SUCCESS", "d/.h/e.csv", "dd/f.csv")) {
            write(name, "x");
        }

        assertThat(names("/d")).containsExactly("d/a.csv", "d/b.json", "d/y=1/c.csv");
        assertThat(names("/*/*.csv")).containsExactly("d/a.csv", "dd/f.csv");
        assertThat(names("/d/**/*.csv")).containsExactly("d/a.csv", "d/y=1/c.csv");
        assertThat(names("/d/{a.csv,b.json,none}")).containsExactly("d/a.csv", "d/b.json");
    }

    @Test
    void whatIsMissingIsNamed() throws IOException {
        write("d/a", "x");

        assertThat(storage.find(root + "/d")).isEmpty();
        assertThat(storage.find(root + "/d/none")).isEmpty();
        assertThatThrownBy(() -> storage.list(root + "/d/*.csv"))
                .isInstanceOf(NoSuchFileException.class)
                .hasMessageContaining(root + "/d/*.csv");
    }

    @Test
    void aFileThatWasReplacedOrDeletedIsAnError() throws IOException {
        write("a", "first");
        StoredFile first = storage.stat(root + "/a");
        write("a", "other");

        assertThat(text("a")).isEqualTo("other");
        assertThatThrownBy(() -> bytes(first)).hasMessageContainingAll(root + "/a", "was changed");
        write("a", "");
        assertThatThrownBy(() -> storage.read(first, 3, 2)).hasMessageContaining("was changed");
        storage.delete(root + "/a");
        assertThatThrownBy(() -> bytes(first)).hasMessageContaining("was changed or deleted");
    }

    @Test
    void aFileThatIsReplacedWhileItIsReadIsAnError() throws IOException {
        storage.write(root + "/a", Content.of(LARGE));

        assertThatThrownBy(() -> {
                    try (InputStream in = storage.open(storage.stat(root + "/a"))) {
                        in.readNBytes(10);
                        storage.write(root + "/a", Content.of(new byte[LARGE.length]));
                        in.transferTo(OutputStream.nullOutputStream());
                    }
                })
                .hasMessageContaining("was changed");
    }

    @Test
    void contentThatFailsLeavesTheOldFile() throws IOException {
        write("a", "old");

        assertThatThrownBy(() -> storage.write(root + "/a", out -> {
                    out.write(LARGE);
                    out.close();
                    throw new IOException("broken");
                }))
                .hasMessage("broken");
        assertThat(text("a")).isEqualTo("old");
        assertThat(names("/{*,.*}")).containsExactly("a");
    }

    @Test
    void ofManyThatCreateAFileOneWins() throws Exception {
        ExecutorService threads = Executors.newCachedThreadPool();
        List<Future<String>> results = threads.invokeAll(IntStream.range(0, 6)
                .mapToObj(Integer::toString)
                .<Callable<String>>map(who -> () -> storage.createIfAbsent(root + "/d/lock", of(who)) ? who : "")
                .toList());
        threads.shutdown();

        StringBuilder winners = new StringBuilder();
        for (Future<String> result : results) {
            winners.append(result.get());
        }
        assertThat(winners.toString()).isEqualTo(text("d/lock"));
        assertThat(storage.createIfAbsent(root + "/d/lock", Content.of(LARGE))).isFalse();
    }

    @Test
    void deletingTakesAFolderButNotItsNeighbours() throws IOException {
        for (String name : List.of("d/a", "d/e/.b", "dd/c", "d.csv")) {
            write(name, "x");
        }

        storage.delete(root + "/d");
        storage.delete(root + "/none");

        assertThat(names("/**/{*,.*}")).containsExactly("d.csv", "dd/c");
    }

    @Test
    void aMovedFileReplacesAnotherAndIsNamedInItsFolder() throws IOException {
        write("a", "moved");
        write("d/.b", "old");
        write("d/e/f", "x");

        storage.move(root + "/a", root + "/d/.b");

        assertThat(text("d/.b")).isEqualTo("moved");
        assertThat(storage.names(root)).containsExactly("d");
        assertThat(storage.names(root + "/d")).containsExactly(".b", "e");
        assertThat(storage.names(root + "/none")).isEmpty();
    }

    void write(String name, String text) throws IOException {
        storage.write(root + "/" + name, of(text));
    }

    String text(String name) throws IOException {
        return new String(bytes(storage.stat(root + "/" + name)), UTF_8);
    }

    byte[] bytes(StoredFile file) throws IOException {
        try (InputStream in = storage.open(file)) {
            return in.readAllBytes();
        }
    }

    List<String> names(String pattern) throws IOException {
        return storage.list(root + pattern).stream()
                .map(file -> file.url().substring(root.length() + 1))
                .toList();
    }

    static Content of(String text) {
        return Content.of(text.getBytes(UTF_8));
    }

    static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}
