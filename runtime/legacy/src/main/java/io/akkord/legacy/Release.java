package io.akkord.legacy;

import io.akkord.core.graph.Conventions;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The releases whose graphs differ from today's. Those of 0.1 are like those of 0.2. */
public enum Release {
    V0_4("0.4", 4),
    V0_3("0.3", 3),
    V0_2("0.2", 2);

    private final String text;
    private final int version;

    Release(String text, int version) {
        this.text = text;
        this.version = version;
    }

    /** @throws IllegalArgumentException if no release wrote graphs of this version */
    public static Release ofVersion(int version) {
        return find(release -> release.version == version, "version " + version);
    }

    /** @throws IllegalArgumentException if there is none with this name */
    public static Release named(String text) {
        return find(release -> release.text.equals(text), "name " + text);
    }

    private static Release find(Predicate<Release> test, String wanted) {
        return Stream.of(values())
                .filter(test)
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no earlier release has the " + wanted));
    }

    public boolean isAtLeast(Release other) {
        return version >= other.version;
    }

    /** Returns what the graphs of this release meant, as explicit options. */
    public Conventions conventions() {
        return new Conventions(Optional.of(text), !isAtLeast(V0_4), isAtLeast(V0_4), isAtLeast(V0_3), true, true);
    }
}
