package io.akkord.learn.network;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AugmentationTest {
    private static final Augmentation NONE = Augmentation.ofSamplesUpTo(255);
    private static final List<Integer> SHAPE = List.of(3, 5, 7);

    /** What becomes of a green dot in column 2 of row 2, for many seeds. */
    private static List<float[]> changed(Augmentation augmentation, float dot) {
        return LongStream.range(0, 200)
                .mapToObj(seed -> {
                    float[] image = new float[105];
                    image[35 + 2 * 7 + 2] = dot;
                    augmentation.apply(new Batch(image, new float[1], new float[1], new long[] {seed}), SHAPE);
                    return image;
                })
                .toList();
    }

    private static int brightest(float[] image) {
        return IntStream.range(0, image.length)
                .boxed()
                .max(Comparator.comparingDouble(at -> image[at]))
                .orElseThrow();
    }

    private static Set<Integer> places(Augmentation augmentation) {
        return changed(augmentation, 100).stream()
                .map(image -> brightest(image) - 35)
                .collect(Collectors.toSet());
    }

    @Test
    void aDotComesToEachPlaceThatTheChangesReachAndToNoOther() {
        assertThat(places(NONE)).containsExactly(16);
        assertThat(places(NONE.withFlips())).containsExactlyInAnyOrder(16, 18);
        assertThat(places(NONE.withShifts(1))).containsExactlyInAnyOrder(8, 9, 10, 15, 16, 17, 22, 23, 24);
        assertThat(places(NONE.withRotations(180))).contains(16, 10, 18, 24).isSubsetOf(9, 10, 11, 16, 18, 23, 24, 25);
        assertThat(places(NONE.withCrops(0.7))).hasSizeGreaterThan(3).allMatch(place -> place >= 0 && place < 35);
    }

    @Test
    void brightnessChangesWithinItsShare() {
        List<Float> dots = changed(NONE.withBrightness(0.2), 100).stream()
                .map(image -> image[51])
                .toList();
        assertThat(Collections.min(dots)).isBetween(80f, 83f);
        assertThat(Collections.max(dots)).isBetween(117f, 120f);
    }

    @Test
    void samplesBeyondBlackAndWhiteAreRefused() {
        assertThatThrownBy(() -> changed(NONE, -1))
                .hasMessageContaining("is -1.0, but the augmentation is for 0 to 255.0");
        assertThatThrownBy(() -> changed(Augmentation.ofSamplesUpTo(1), 100))
                .hasMessageContaining("pass the actual maximum to ofSamplesUpTo");
    }
}
