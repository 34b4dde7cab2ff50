package io.akkord.cluster.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.SettingsException;
import io.akkord.api.Sharing;
import io.akkord.core.allocation.Pool;
import io.akkord.core.load.GraphOrdering;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PoolSettingsTest {
    private static Config config(String profile, String text) {
        return ConfigLayers.forProfile(ConfigFactory.parseString(text), profile);
    }

    @Test
    void poolsAndTheValuesOfASessionAreRead() {
        Config config = config(
                "local",
                "akkord { pools { bare {}, \"a.b\" { weight = 3, reserved-slots = 2, ordering = shortest-job } }, session { pool = bare, priority = -2 } }");
        assertThat(SettingsReader.read(config).settings().coordinator().pools().byName())
                .containsEntry("bare", Pool.DEFAULT)
                .containsEntry("a.b", new Pool(3, 2, Optional.of(GraphOrdering.SHORTEST_JOB)));
        assertThat(SettingsReader.sharing(config))
                .isEqualTo(Sharing.NONE.withPool("bare").withPriority(-2));
    }

    @Test
    void onlyALocalSessionWithoutPoolsTakesAnyPool() {
        assertThat(new PoolSettings(config("local", "")).admission().checksPools())
                .isFalse();
        assertThat(new PoolSettings(config("local", "akkord.pools.a {}"))
                        .admission()
                        .checksPools())
                .isTrue();
        assertThat(new PoolSettings(config("coordinator", "")).admission().checksPools())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.wieght = 2", "a.weight = 0", "a.ordering = lifo", "a.users = []", "a = 3"})
    void aWrongEntryIsRefusedByItsPath(String entry) {
        assertThatThrownBy(() -> SettingsReader.read(config("local", "akkord.pools." + entry)))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("akkord.pools." + entry.split(" ")[0]);
    }
}
