package io.akkord.execution.code;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.core.protocol.CodePart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CodeStoreTest {
    @TempDir
    Path directory;

    private CodeStore store;
    private CodeFile file;

    @BeforeEach
    void aFileOfThreeParts() throws IOException {
        byte[] bytes = new byte[3 * CodeStore.PART_BYTES];
        new Random(1).nextBytes(bytes);
        file = CodeFile.of(bytes, "test");
        store = new CodeStore(directory.resolve("shared"));
    }

    static void send(CodeFile file, CodeStore to) throws IOException {
        for (int index = 0; index != CodeStore.WHOLE; ) {
            index = to.take(file.part(7, index));
        }
    }

    @Test
    void partsMayComeTwiceTooEarlyAndToAnotherProcess() throws IOException {
        assertThat(store.take(file.part(1, 1))).isZero();
        assertThat(store.take(file.part(1, 0))).isOne();
        assertThat(store.take(file.part(1, 1))).isEqualTo(2);
        assertThat(store.take(file.part(1, 0))).isOne();
        assertThat(store.take(file.part(2, 0))).isOne();
        assertThat(store.lacking(List.of(file.hash()))).containsExactly(file.hash());

        assertThat(new CodeStore(directory.resolve("shared")).take(file.part(1, 2)))
                .isEqualTo(CodeStore.WHOLE);
        assertThat(store.take(file.part(2, 1))).isEqualTo(CodeStore.WHOLE);
        assertThat(store.lacking(List.of(file.hash()))).isEmpty();
        assertThat(directory.resolve("shared").toFile().list()).containsExactly(file.hash());
    }

    @Test
    void otherBytesThanAnnouncedAndNamesThatAreNoHashAreRefused() {
        assertThatThrownBy(() -> store.take(new CodePart(file.hash(), 1, 0, true, new byte[3])))
                .hasMessageContaining("does not have the hash");
        assertThatThrownBy(() -> store.take(new CodePart("../a.jar", 1, 0, true, new byte[3])))
                .hasMessageContaining("is not a SHA-256");
        assertThat(directory.resolve("shared")).isEmptyDirectory();
    }

    @Test
    void aDamagedCopyIsMadeAgainAndADamagedOriginalIsNamed() throws IOException {
        send(file, store);
        CodeStore kept = new CodeStore(directory.resolve("kept"));
        Path original = directory.resolve("shared").resolve(file.hash());
        Path copy = Files.writeString(kept.obtain(file.hash(), store), "damaged");
        assertThat(kept.obtain(file.hash(), store)).hasSameBinaryContentAs(original);

        Files.writeString(original, "damaged");
        assertThat(kept.obtain(file.hash(), store)).hasSize(file.size());
        Files.delete(copy);
        assertThatThrownBy(() -> kept.obtain(file.hash(), store))
                .hasMessageContaining(original + " is damaged; delete it");
    }
}
