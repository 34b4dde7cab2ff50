package io.akkord.storage.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.storage.internal.store.Location;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GlobTest {
    @ParameterizedTest
    @CsvSource({
        "/d, /d/e/a, true",
        "/d, /dd/a, false",
        "/d/*.csv, /d/e/a.csv, false",
        "/d/e*, /d/e1/a.csv, true",
        "/d/**/a, /d/a, true",
        "/d/**/a, /d/e/f/a, true",
        "/d/**.csv, /d/e/a.csv, true",
        "/d/**, /d/.e/a, false",
        "/d/*, /d/_SUCCESS, false",
        "/d/_*, /d/_SUCCESS, true",
        "/d/*, /d/a.crc, false",
        "/d/*, /d/_key=1/a, true",
        "/d/?, /d/😀, true",
        "/d/*, /d/k=1_$folder$, false",
        "/d/[a]*, /d/[a], true",
        "/d/[]-], /d/-, true",
        "/d/[a*, /d/a, false"
    })
    void aPatternMatchesAsDocumented(String pattern, String path, boolean matches) {
        assertThat(matches(pattern, path)).isEqualTo(matches);
    }

    @Test
    void withinANameItMatchesAsTheJdkDoes() {
        Random random = new Random(1);
        for (int i = 0; i < 5_000; i++) {
            String pattern = "/"
                    + word(random, "ab*?12")
                            .replace("1", "[!a]")
                            .replace("2", "[ab-c]")
                            .replaceAll("\\*+", "*");
            String path = "/" + word(random, "abcd");

            assertThat(matches(pattern, path))
                    .as("seed 1: %s and %s", pattern, path)
                    .isEqualTo(FileSystems.getDefault()
                            .getPathMatcher("glob:" + pattern)
                            .matches(Path.of(path)));
        }
    }

    @Test
    @Timeout(60)
    void manyStarsTakeNoExponentialTime() {
        assertThat(matches("/" + "*a".repeat(40) + "b", "/" + "a".repeat(200))).isFalse();
        assertThat(matches("/**/a".repeat(30) + "/b", "/a".repeat(100))).isFalse();
    }

    @Test
    void bracesNestAndHaveALimit() {
        assertThat(Glob.alternatives(Location.of("/{a,b{1,2}}/{,x}c")))
                .extracting(Location::path)
                .containsExactlyInAnyOrder("/a/c", "/a/xc", "/b1/c", "/b1/xc", "/b2/c", "/b2/xc");
        assertThatThrownBy(() -> Glob.alternatives(Location.of("/" + "{a,b}".repeat(40))))
                .hasMessageContaining("more than 10000 alternatives");
    }

    private static boolean matches(String pattern, String path) {
        return Glob.readings(Location.of(pattern)).stream().anyMatch(glob -> glob.matches(Location.of(path)));
    }

    private static String word(Random random, String letters) {
        return random.ints(1 + random.nextInt(6), 0, letters.length())
                .mapToObj(i -> letters.substring(i, i + 1))
                .collect(Collectors.joining());
    }
}
