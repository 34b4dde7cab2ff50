package io.akkord.execution.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Blob;
import io.akkord.api.Parts;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.ExchangeInputs;
import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Holds;
import io.akkord.api.internal.scratch.Provisions;
import io.akkord.api.internal.scratch.ScratchFolder;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.ValueDigest;
import io.akkord.execution.value.encoded.EncodedParts;
import io.akkord.execution.value.encoded.EncodedSource;
import io.akkord.execution.value.encoded.EncodedValue;
import io.akkord.execution.value.encoded.ReceivedPart;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class BlobResultTest {
    private static final ValueCodec CODEC =
            new ValueCodec(AllowList.everything(), BlobResultTest.class.getClassLoader());
    private static final int LARGE = 200_000;

    record Named(String name, Blob blob) {}

    static final class Bean {
        Blob blob;
    }

    @TempDir
    Path directory;

    private final Holds task = new Holds();
    private Provisions provisions;
    private ScopedValue.Carrier bound;

    @RegisterExtension
    final InvocationInterceptor scope = new InvocationInterceptor() {
        @Override
        public void interceptTestMethod(
                Invocation<Void> test, ReflectiveInvocationContext<Method> method, ExtensionContext context)
                throws Throwable {
            bound.call(test::proceed);
        }
    };

    @BeforeEach
    void beginTask() {
        provisions = new Provisions(directory, new Provisions.Limits(1, 1, List.of()), bytes -> {});
        bound = new WorkerEnvironment(provisions).bind(task);
    }

    @AfterEach
    void endWorker() {
        provisions.close();
    }

    @Test
    void blobsOfAnySizeComeBackFromBytesStreamsAndCopiesWithTheDigestOfTheirBytes() throws IOException {
        for (int size : new int[] {0, 1, Blob.SMALL_BYTES, Blob.SMALL_BYTES + 1, 65_536, LARGE}) {
            Object value = List.of(
                    new Named("a", blob(size)),
                    new ArrayList<>(List.of("x".repeat(size), blob(7))),
                    Parts.of(List.of(new Named("b", blob(size + 1)), List.of(blob(size), blob(size + 2)))),
                    Map.of("k", blob(size)));
            byte[] bytes = CODEC.encode(value);
            ByteArrayOutputStream sent = new ByteArrayOutputStream();

            assertThat(CODEC.digestAndSize(value))
                    .isEqualTo(ValueCodec.digest(bytes))
                    .isEqualTo(CODEC.encodeTo(value, sent));
            assertThat(CODEC.decode(bytes)).isEqualTo(value);
            assertThat(CODEC.encode(CODEC.decode(bytes))).isEqualTo(sent.toByteArray());
            assertThat(EncodedSource.of(bytes).decode(CODEC)).isEqualTo(value);
            assertThat(CODEC.copy(value)).isEqualTo(value);
        }
    }

    @Test
    void copiesOfAnOrdinaryObjectShareTheFileOfItsBlob() throws IOException {
        Bean bean = new Bean();
        bean.blob = blob(LARGE);
        Bean read = (Bean) ResultSnapshot.returned(bean, CODEC).read(CODEC, false);
        read.blob.copyTo(directory.resolve("link"));

        assertThat(read).isNotSameAs(bean);
        assertThat(files()).hasSize(1);
        assertThat(Files.isSameFile(directory.resolve("link"), files().get(0))).isTrue();
    }

    @Test
    void aFileGoesWithTheLastTaskOrResultThatHasIt() throws IOException {
        try (ResultStore store = new ResultStore(CODEC, 1, directory)) {
            blob(LARGE + 2);
            endTaskWith(store, Parts.of(List.of(blob(LARGE), blob(LARGE + 1))));
            assertThat(files()).hasSize(2);
            assertThat(store.memoryUsed() + store.spilledBytes()).isLessThan(100);

            Blob read = (Blob) store.parts().get("g", 0, 0, false).orElseThrow().value();
            store.release("g", 0);
            assertThat(files()).hasSize(1);
            assertThat(read).isEqualTo(Blob.of(bytes(LARGE)));

            task.close();
            assertThat(files()).isEmpty();
            assertThatThrownBy(read::open).hasMessageContaining("pass it on as a result");
        }
    }

    @Test
    void aResultWithMuchBesideItsBlobsIsSpilledAndComesBackInFiles() throws IOException {
        String text = "x".repeat(10_000);
        try (ResultStore store = new ResultStore(CODEC, 1, directory)) {
            endTaskWith(store, Parts.of(List.of(text, new Named(text, blob(LARGE)))));
            assertThat(files()).isEmpty();
            store.parts().put("g", 1, 1, sent(store, 1).receive(CODEC));

            Named expected = new Named(text, Blob.of(bytes(LARGE)));
            assertThat(store.get("g", 0, true)).contains(new Stored(Parts.of(List.of(text, expected))));
            assertThat(store.parts().get("g", 0, 1, true)).contains(new Stored(expected));
            assertThat(store.parts().get("g", 1, 1, true)).contains(new Stored(expected));
            assertThatThrownBy(() -> store.parts().get("g", 0, 2, true)).hasMessageContaining("no part 2");
            assertThat(files()).hasSize(4);
            assertThat(store.memoryUsed()).isZero();
        }
    }

    @Test
    void aPartOfAClassThatIsNotAllowedFailsItsReaderAndLeavesTheStreamAtTheNext() throws IOException {
        ValueCodec strict = new ValueCodec(AllowList.of(List.of()), getClass().getClassLoader());
        try (ResultStore store = new ResultStore(CODEC, 1, directory)) {
            endTaskWith(store, Parts.of(List.of(new Named("a", blob(LARGE)))));
            InputStream in = sent(store, 0).opener().open();
            store.parts().put("g", 1, 0, ReceivedPart.read(in, in.available(), strict));

            assertThat(in).isEmpty();
            assertThatThrownBy(() -> store.parts().get("g", 1, 0, true)).hasMessageContaining("akkord.allow");
        }
    }

    @Test
    void aDiskThatDoesNotTakeAPartFailsItsReaderAndLeavesTheStreamAtTheNext() throws IOException {
        try (ResultStore store = new ResultStore(CODEC, 1, directory)) {
            endTaskWith(store, Parts.of(List.of(List.of(blob(LARGE), blob(LARGE)))));
            InputStream in = sent(store, 0).opener().open();
            ScratchFolder.delete(provisions.scratch());
            store.parts().put("g", 1, 0, ReceivedPart.read(in, in.available(), CODEC));

            assertThat(in).isEmpty();
            assertThatThrownBy(() -> store.parts().get("g", 1, 0, true)).hasMessageContaining("akkord.storage.spill");
        }
    }

    @Test
    void aBlobIsWrittenInAnyPiecesOrLeavesNoFile() throws IOException {
        for (int size : new int[] {0, Blob.SMALL_BYTES, Blob.SMALL_BYTES + 1, LARGE}) {
            byte[] bytes = bytes(size);
            Blob written = Blob.write(out -> {
                for (int at = 0; at < size; at += 1000) {
                    out.write(bytes, at, Math.min(1000, size - at));
                }
            });
            assertThat(written).isEqualTo(Blob.of(bytes));
            assertThat(ApiAccess.INSTANCE.file(written).isPresent()).isEqualTo(size > Blob.SMALL_BYTES);
        }
        task.close();

        assertThatThrownBy(() -> Blob.read(new ByteArrayInputStream(bytes(LARGE)), LARGE + 1))
                .isInstanceOf(EOFException.class);
        assertThat(files()).isEmpty();
    }

    @Test
    void aDamagedBlobIsNotSentAndItsResultIsMissing() throws IOException {
        try (ResultStore store = new ResultStore(CODEC, 1, directory)) {
            endTaskWith(store, Parts.of(List.of(blob(LARGE))));
            Path file = files().get(0);
            FileTime written = Files.getLastModifiedTime(file);
            Files.setLastModifiedTime(Files.write(file, new byte[LARGE]), written);

            assertThatThrownBy(() -> sent(store, 0)).hasMessageContaining("damaged");
            assertThat(store.get("g", 0, true)).isEmpty();
            assertThat(store.contains("g", 0)).isFalse();
        }
    }

    @Test
    void theScratchFolderOfADeadProcessWithTheSameIdIsDeletedByTheNextAndItsOwnAtItsEnd() throws IOException {
        Path dead = Files.createDirectory(
                directory.resolve("akkord-scratch-" + ProcessHandle.current().pid() + "-1-1"));
        Files.createFile(dead.resolve("lock"));
        Path own = provisions.scratch();
        assertThat(dead).doesNotExist();

        provisions.close();
        assertThat(own).doesNotExist();
    }

    @Test
    void theBlobsOfPartsShareOneFileOnTheWriterAndOneOnTheReader() throws IOException {
        try (ResultStore store = new ResultStore(CODEC, 1 << 20, directory)) {
            endTaskWith(store, Parts.of(Blob.writeAll(5, (index, out) -> out.write(bytes(index * 30_000)))));
            assertThat(files()).hasSize(1);
            try (Holds fetch = Holds.packing()) {
                WorkerEnvironment.current().bind(fetch).call(() -> {
                    for (int part = 0; part < 5; part++) {
                        store.parts().put("g", 1, part, sent(store, part).receive(CODEC));
                    }
                    return null;
                });
            }
            store.release("g", 0);
            for (int part = 0; part < 5; part++) {
                assertThat(files()).hasSize(1);
                Blob read = (Blob)
                        store.parts().get("g", 1, part, true).orElseThrow().value();
                read.copyTo(directory.resolve("copy" + part));
                assertThat(directory.resolve("copy" + part)).hasBinaryContent(bytes(part * 30_000));
                try (InputStream in = read.open()) {
                    assertThat(in.skip(LARGE)).isEqualTo(read.size());
                    assertThat(in).isEmpty();
                }
                store.parts().release("g", 1, part);
                task.close();
            }
            assertThat(files()).isEmpty();
        }
    }

    @Test
    void partsOfMoreThanTwoGibibytesAreFoundByTheirIndex() throws IOException {
        List<Blob> huge = Collections.nCopies(2100, Blob.of(new byte[1 << 20]));
        Parts<Object> parts = Parts.of(List.of("first", huge, "third", new Named("last", blob(LARGE))));
        Path file = directory.resolve("sparse");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            assertThat(CODEC.encodeTo(parts, skippingZeros(sparse))).isEqualTo(CODEC.digestAndSize(parts));
        }
        assertThat(EncodedParts.encode(huge, CODEC).size()).isGreaterThan(Integer.MAX_VALUE);
        assertThat(EncodedParts.read(file, 0, new int[] {0, 2, 3 | ExchangeInputs.LAST_PART})
                        .orElseThrow())
                .map(part -> part.decode(CODEC))
                .containsExactly("first", "third", parts.toList().get(3));
        assertThatThrownBy(() -> CODEC.encode(parts)).hasMessageContaining("more than 2 GiB");
    }

    @Test
    void aLargeSpilledResultIsCheckedWhileItIsSentAndDroppedIfItIsDamaged() throws IOException {
        Path spills = directory.resolve("spills");
        String text = "x".repeat(10_000);
        for (boolean isWhole : new boolean[] {true, false}) {
            try (ResultStore store = new ResultStore(CODEC, 1, spills)) {
                endTaskWith(store, Parts.of(List.of(text, blob(EncodedParts.MOST_CHECKED_FIRST), text.repeat(2000))));
                EncodedValue intact = store.encoded("g", 0).orElseThrow();
                assertThat(intact.content()
                                .writeTo(OutputStream.nullOutputStream())
                                .size())
                        .isEqualTo(intact.size());
                damageSpillFile(spills);

                EncodedValue damaged = isWhole
                        ? store.encoded("g", 0).orElseThrow()
                        : store.parts()
                                .encoded("g", 0, new int[] {0, 1})
                                .orElseThrow()
                                .get(1);
                assertThatThrownBy(() -> damaged.content().writeTo(OutputStream.nullOutputStream()))
                        .hasMessageContaining("damaged");
                assertThat(store.contains("g", 0)).isFalse();
            }
        }
    }

    private static void damageSpillFile(Path spills) throws IOException {
        try (Stream<Path> all = Files.walk(spills)) {
            Path path = all.filter(each -> each.toFile().length() > LARGE)
                    .findFirst()
                    .orElseThrow();
            try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "rw")) {
                file.seek(LARGE);
                file.writeLong(0);
            }
        }
    }

    private static OutputStream skippingZeros(RandomAccessFile file) {
        byte[] zeros = new byte[1 << 20];
        return new OutputStream() {
            @Override
            public void write(int oneByte) throws IOException {
                file.write(oneByte);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                if (length > 1000 && Arrays.equals(bytes, from, from + 1000, zeros, 0, 1000)) {
                    file.seek(file.getFilePointer() + length);
                } else {
                    file.write(bytes, from, length);
                }
            }
        };
    }

    private void endTaskWith(ResultStore store, Object result) {
        ResultSnapshot kept = ResultSnapshot.returned(result, CODEC);
        ValueDigest measure = kept.measure(CODEC);
        store.put("g", 0, kept, measure.digest().size(), measure.files());
        task.close();
    }

    private static EncodedSource sent(ResultStore store, int part) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        store.parts()
                .encoded("g", 0, new int[] {part})
                .orElseThrow()
                .get(0)
                .content()
                .writeTo(out);
        return EncodedSource.of(out.toByteArray());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.list(provisions.scratch())) {
            return all.filter(file -> file.toString().endsWith(".blob")).toList();
        }
    }

    private Blob blob(int size) throws IOException {
        return Blob.take(Files.write(directory.resolve("new"), bytes(size)));
    }

    private static byte[] bytes(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }
}
