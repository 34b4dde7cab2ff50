package io.akkord.legacy.array;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.array.Block;
import io.akkord.array.DType;
import io.akkord.array.Region;
import io.akkord.array.ZarrArrays;
import io.akkord.array.internal.store.StagedZarr;
import io.akkord.array.internal.store.Zarr;
import io.akkord.array.internal.store.ZarrMeta;
import io.akkord.execution.inline.InlineSession;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InPlaceSavesTest {

    @TempDir
    private Path directory;

    @Test
    void tasksOfStoredGraphsStillRun() throws IOException {
        Files.createFile(directory.resolve(".zarray"));
        ZarrMeta meta = new ZarrMeta("<i4", new long[] {3}, new int[] {2}, "gzip", 7, ".", "");
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(directory.resolve("0")))) {
            out.write(new byte[] {1, 0, 0, 0, 2, 0, 0, 0});
        }
        assertThat(InPlaceZarr.read(new Zarr.Chunk(directory.toString(), meta, new int[] {0}, new int[] {2})))
                .isEqualTo(Block.of(new int[] {1, 2}));
        assertThat(InPlaceZarr.read(new Zarr.Chunk(directory.toString(), meta, new int[] {1}, new int[] {1})))
                .isEqualTo(Block.of(new int[] {7}));
        for (int number = 0; number < 4; number++) {
            InPlaceNpy.write(directory.resolve(number + ".npy").toString(), Block.of(new int[] {number, 8, 9}));
        }
        String last = InPlaceNpy.writeLast(directory.resolve("1.npy").toString(), Block.of(new int[] {6, 7}));
        assertThat(directory.resolve("2.npy")).doesNotExist();
        assertThat(InPlaceNpy.readRegion(last, new Region(new long[] {1}, new int[] {1}, new long[] {2})))
                .isEqualTo(Block.of(new int[] {7}));
    }

    @Test
    void savesThatWroteTheirChunksInPlaceEndWithAnArray() throws IOException {
        Block block = Block.of(new int[] {1, 2});
        ZarrMeta meta = ZarrMeta.of(DType.INT, new long[] {2}, new int[] {2}, 2);
        String direct = directory.resolve("direct").toString();
        String staged = directory.resolve("staged").toString();

        String written = InPlaceZarr.writeAfter(
                InPlaceZarr.begin(direct), new Zarr.Chunk(direct, meta, new int[] {0}, new int[] {2}), block);
        InPlaceZarr.finish(direct, meta, 2, List.of(written));
        StagedZarr.Part part =
                InPlaceZarr.writeStaged("", new Zarr.Chunk(staged, meta, new int[] {0}, new int[] {2}), block);
        StagedZarr.complete(staged, meta, 2, List.of(part));

        try (InlineSession session = new InlineSession()) {
            assertThat(ZarrArrays.open(direct).compute(session)).isEqualTo(block);
            assertThat(ZarrArrays.open(staged).compute(session)).isEqualTo(block);
        }
    }
}
