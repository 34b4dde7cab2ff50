package io.akkord.execution.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Parts;
import io.akkord.api.internal.scratch.FileClaim;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.ReceivedPart;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StoredPartsTest {

    private static final ValueCodec CODEC =
            new ValueCodec(AllowList.everything(), StoredPartsTest.class.getClassLoader());
    private static final String LARGE = "x".repeat(5000);

    record Row(String text) {}

    @TempDir
    Path directory;

    @Test
    void partsAreDecodedAloneAndAmongOtherValuesOfTheirClasses() {
        Parts<Row> parts = Parts.of(Arrays.asList(new Row("a"), null, new Row("c")));
        List<Object> around = List.of(new Row("before"), parts, new Row("behind"));
        assertThat(CODEC.decode(CODEC.encode(around))).isEqualTo(around);
        assertThat(CODEC.digestAndSize(around)).isEqualTo(ValueCodec.digest(CODEC.encode(around)));
        assertThat(CODEC.decode(EncodedParts.cut(CODEC.encode(parts), 2))).isEqualTo(new Row("c"));
    }

    @Test
    void whicheverByteOfAFileIsDamagedAPartIsRightOrMissing() throws IOException {
        byte[] whole = CODEC.encode(Parts.of(List.of("first", "second", "third")));
        int missing = 0;
        for (int at = 0; at < whole.length; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 2;
            Optional<List<EncodedSource>> read =
                    EncodedParts.read(Files.write(directory.resolve("file"), damaged), 0, new int[] {1});
            read.ifPresent(parts -> assertThat(parts.get(0).decode(CODEC)).isEqualTo("second"));
            missing += read.isEmpty() ? 1 : 0;
        }
        assertThat(missing).isBetween(1, whole.length / 2);
    }

    @Test
    void ofASpilledResultOnlyThePartIsReadAndDamageMakesItMissing() throws IOException {
        try (ResultStore store = new ResultStore(CODEC, 1, directory)) {
            store.putEncoded("g", 0, CODEC.encode(Parts.of(List.of("first", LARGE))));
            assertThatThrownBy(() -> store.parts().get("g", 0, 2, false)).hasMessageContaining("no part 2");
            damageLastSpilledByte();
            assertThat(store.parts().get("g", 0, 0, false)).contains(new Stored("first"));
            assertThat(store.memoryUsed()).isZero();
            assertThat(store.parts().get("g", 0, 1, false)).isEmpty();
            assertThat(store.contains("g", 0)).isFalse();
        }
    }

    @Test
    void copiesOfPartsAreSpilledGivenToNobodyAndGoWithTheirGraph() {
        try (ResultStore store = new ResultStore(CODEC, 1, directory)) {
            store.parts().put("g", 0, 1, new ReceivedPart.Bytes(CODEC.encode(LARGE)));
            store.parts().put("g", 0, 2, new ReceivedPart.Bytes(CODEC.encode(LARGE)));
            store.parts().release("g", 0, 2);
            assertThat(store.spilledBytes()).isEqualTo(CODEC.encode(LARGE).length);
            assertThat(store.parts().get("g", 0, 1, false)).contains(new Stored(LARGE));
            assertThat(store.parts().get("g", 0, 2, false)).isEmpty();
            assertThat(store.parts().encoded("g", 0, new int[] {1})).isEmpty();
            store.closeGraph("g");
            assertThat(store.spilledBytes()).isZero();
        }
    }

    @Test
    void copiesThatAreSpilledTogetherShareAFileUntilTheLastIsReleased() {
        try (ResultStore store = new ResultStore(CODEC, 1_000_000, directory)) {
            for (int part = 0; part < 400; part++) {
                store.parts().put("g", 0, part, new ReceivedPart.Bytes(CODEC.encode(LARGE + part)));
            }
            assertThat(directory.toFile().list()).hasSizeBetween(2, 15);
            for (int part = 0; part < 400; part++) {
                assertThat(store.parts().get("g", 0, part, false)).contains(new Stored(LARGE + part));
                store.parts().release("g", 0, part);
            }
            assertThat(directory.toFile().list()).containsOnly("spill.lock", FileClaim.FILE);
        }
    }

    private void damageLastSpilledByte() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            Path file = files.filter(each -> each.toString().endsWith(SpillDirectory.FINISHED))
                    .findFirst()
                    .orElseThrow();
            byte[] bytes = Files.readAllBytes(file);
            bytes[bytes.length - 1] ^= 1;
            Files.write(file, bytes);
        }
    }
}
