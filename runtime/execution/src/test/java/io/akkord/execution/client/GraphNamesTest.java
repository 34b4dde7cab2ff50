package io.akkord.execution.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import org.junit.jupiter.api.Test;

class GraphNamesTest {

    private final GraphNames names = new GraphNames(RealClientRuntime.INSTANCE::unique);

    @Test
    void aGraphOfTheSessionThatIsBegunAgainHasTheSameLife() {
        GraphId id = names.of(GraphOptions.DEFAULT, "g-");
        GraphId again = names.of(GraphOptions.DEFAULT.withId(id.value()), "g-");
        assertThat(names.life(again)).isEqualTo(names.life(id)).isZero();
    }

    @Test
    void eachGraphOfAUsersNameHasItsOwn() {
        GraphId id = new GraphId("report");
        assertThat(names.life(id)).isNotEqualTo(names.life(id));
    }
}
