package io.akkord.legacy.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.Chunked;
import io.akkord.array.ChunkedArrays;
import io.akkord.array.Chunks;
import io.akkord.array.Create;
import io.akkord.array.DType;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.image.Image;
import io.akkord.image.ImageBag;
import io.akkord.image.Images;
import io.akkord.image.LargeImages;
import io.akkord.image.raster.Raster;
import io.akkord.legacy.Release;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A save of an earlier release replaced existing data, and still does when its graph goes on. */
class ReplacingSavesTest {

    private final Session session = new InlineSession();

    /** It submits graphs as release 0.4 has stored them. */
    private final Session earlier = new InlineSession() {
        @Override
        protected ValueEncoder graphEncoder(Conventions values) {
            Conventions stored = Release.V0_4.conventions();
            ValueCodec codec = new ValueCodec(AllowList.everything(), getClass().getClassLoader());
            return new OperationEncoder(codec.forGraph(stored), ProgramCode.NONE.following(stored));
        }
    };

    @TempDir
    Path folder;

    @AfterEach
    void close() {
        session.close();
        earlier.close();
    }

    private static Chunked filled(int side) {
        return Create.full(Chunks.regular(new long[] {side, side}, 2), DType.INT, side);
    }

    @Test
    void anArrayIsReplaced() {
        ChunkedArrays arrays = ChunkedArrays.in(session);
        arrays.writeZarr(filled(4), folder + "/zarr");
        arrays.writeNpyStack(filled(4), folder + "/stack");

        ChunkedArrays.in(earlier).writeZarr(filled(6), folder + "/zarr");
        ChunkedArrays.in(earlier).writeNpyStack(filled(6), folder + "/stack");

        assertThat(List.of(arrays.zarr(folder + "/zarr"), arrays.npyStack(folder + "/stack")))
                .allSatisfy(array ->
                        assertThat(array.compute(session)).isEqualTo(filled(6).compute(session)));
    }

    private static ImageBag black(int side) {
        return Images.of(Map.of("a", Task.literal(Raster.black(side, side, 3))));
    }

    @Test
    void anImageIsReplaced() throws IOException {
        Path archive = folder.resolve("archive");
        session.compute(black(8).saving(folder.resolve("card"), "png"));
        session.compute(black(10).saving(archive, "png"));

        earlier.compute(Images.files(folder + "/card").saving(archive, "png"));
        assertThat(Image.read(archive + "/a.png").width()).isEqualTo(8);

        earlier.compute(black(4).saving(archive, "png"));
        assertThat(Image.read(archive + "/a.png").width()).isEqualTo(4);
    }

    @Test
    void aLargeImageIsReplaced() {
        Path file = folder.resolve("scan.tif");
        for (int side : new int[] {4, 6}) {
            earlier.compute(LargeImages.saving(
                    Create.full(Chunks.regular(new long[] {side, side}, side), DType.INT, 7), file));
        }

        assertThat(LargeImages.open(file, 64).shape()).containsExactly(6, 6);
    }
}
