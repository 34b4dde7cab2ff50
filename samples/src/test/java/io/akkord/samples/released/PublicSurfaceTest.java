package io.akkord.samples.released;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Experimental;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PublicSurfaceTest {

    @Test
    void methodsWithVarargsOfOurOwnTypesAreListed() {
        assertThat(PublicSurface.lines())
                .contains("io.akkord.table.Table: public io.akkord.table.Table select(io.akkord.table.Expr...)");
    }

    @Test
    void experimentalTypesAndMembersAreNotListed() {
        List<String> lines = new ArrayList<>();
        List.of(Stable.class, Trial.class, Trial.Nested.class).forEach(type -> PublicSurface.describe(type, lines));
        assertThat(String.join("\n", lines)).contains("kept()").doesNotContain("tried()", "Trial");
    }

    public interface Stable extends Trial {
        void kept();

        @Experimental
        void tried();
    }

    @Experimental
    public interface Trial {
        interface Nested {}
    }
}
