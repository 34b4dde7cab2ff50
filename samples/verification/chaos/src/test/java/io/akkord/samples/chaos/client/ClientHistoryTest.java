package io.akkord.samples.chaos.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.samples.chaos.client.ClientHistory.Call;
import io.akkord.samples.chaos.client.ClientHistory.Service;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClientHistoryTest {

    private final ClientHistory history = new ClientHistory();

    @Test
    void overlappingIncrementsMayHaveAnyOrderButNoneMayBeStaleOrRepeated() {
        history.incremented(new Call("a", 0, 3, 2));
        history.incremented(new Call("a", 1, 4, 1));
        assertThat(history.violations()).isEmpty();

        history.incremented(new Call("a", 5, 6, 2));
        history.incremented(new Call("b", 0, 1, 2));
        history.incremented(new Call("b", 2, 3, 1));
        assertThat(history.violations()).hasSize(2);
    }

    @Test
    void twoHoldersOfALockAndAnOldTokenAreViolations() {
        history.locked(new Call("lock", 0, 2, 1));
        history.locked(new Call("lock", 1, 3, 5));
        history.locked(new Call("lock", 4, 5, 4));
        assertThat(history.violations()).hasSize(2);
    }

    @Test
    void aClusterMayFollowAnotherButNotServeBesideIt() {
        history.served(new Service("a", 0, 1, Set.of("a", "b")));
        history.served(new Service("c", 2, 3, Set.of("c")));
        assertThat(history.violations()).isEmpty();

        history.served(new Service("a", 4, 5, Set.of("a", "b")));
        assertThat(history.violations()).singleElement().asString().contains("two clusters");
    }

    @Test
    void aRequestMayWaitForItsClusterWhileThePreviousOneStillServes() {
        history.served(new Service("c", 2, 3, Set.of("c")));
        history.served(new Service("a", 0, 30, Set.of("a")));
        history.served(new Service("a", 31, 32, Set.of("a")));

        assertThat(history.violations()).isEmpty();
    }
}
