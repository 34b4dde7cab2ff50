package io.akkord.legacy.value;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Session;
import io.akkord.core.graph.Conventions;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.compiler.ValueEncoder;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.image.Images;
import io.akkord.image.LargeImages;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.Transform;
import io.akkord.learn.data.internal.Intake;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.prepare.Prepare;
import io.akkord.learn.tree.internal.rows.Footprint;
import io.akkord.legacy.Release;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A graph of release 0.4 goes on accepting what today's graphs refuse. */
class LenientGraphsTest {

    private final Session earlier = new InlineSession() {
        @Override
        protected ValueEncoder graphEncoder(Conventions values) {
            Conventions stored = Release.V0_4.conventions();
            ValueCodec codec = new ValueCodec(AllowList.everything(), getClass().getClassLoader());
            return new OperationEncoder(codec.forGraph(stored), ProgramCode.NONE.following(stored));
        }
    };

    private static Rows plan(String name) {
        return new Rows(1, 0, new double[0], List.of(List.of(name)));
    }

    @Test
    void anUnknownCategoryBecomesZeros() {
        Dataset data = new Intake(earlier, Layout.of(List.of(), List.of("plan")), Target.NONE)
                .given(List.of(Examples.unlabelled(plan("basic"))));
        Transform step = earlier.compute(Prepare.oneHot("plan").fit(data));

        assertThat(step.apply(plan("Basic")).numbers()).containsExactly(0);
    }

    @Test
    void rowsBeyondTheMemoryAreDividedIntoShards() {
        Dataset data = new Intake(earlier, Layout.of(List.of(), List.of("plan")), Target.NONE)
                .given(List.of(Examples.unlabelled(plan("basic"))));
        Footprint huge = new Footprint(300_000_000, 0.1, 0, 0);

        assertThat(earlier.compute(huge.shards(data, Optional.empty(), 10, "trees")))
                .isEqualTo(2);
    }

    @Test
    void theAreaUnderACurveMayBeAnEstimate() {
        int count = 40_000;
        double[] values = new SplittableRandom(1).doubles(count).toArray();
        double[] labels = IntStream.range(0, count).mapToDouble(row -> row % 4).toArray();
        List<String> classes = List.of("a", "b", "c", "d");
        Dataset data = new Intake(earlier, Layout.ofShape(1), Target.classes("kind"))
                .given(List.of(new Examples(Rows.of(count, 1, values), classes, labels, new double[0])));

        Evaluation evaluation =
                earlier.compute(Evaluation.of(LogisticRegression.ofCost(1).fit(data), data));
        assertThat(evaluation.curve("a").histogram().dropped()).isPositive();
        assertThat(evaluation.rocAuc()).isBetween(0.45, 0.55);
    }

    @Test
    void transparencyIsIgnored(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("logo.png");
        ImageIO.write(new BufferedImage(4, 4, BufferedImage.TYPE_INT_ARGB), "png", file.toFile());
        Images images = Images.in(earlier);

        assertThat(earlier.compute(Images.files(file.toString()).rasters())).hasSize(1);
        assertThat(images.write(images.read(file.toString()), folder + "/copies", "bmp"))
                .hasSize(1);
        assertThat(LargeImages.open(file, 4).sum().computeScalar(earlier)).isZero();
    }
}
