package io.akkord.core.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.access.Quota;
import org.junit.jupiter.api.Test;

class AccountsTest {

    private static final Quota TWO_GRAPHS = new Quota(0, 2, 0);
    private static final long LATE = Accounts.LAPSE_MILLIS + 1;

    private final Accounts accounts = new Accounts();

    private static Usage ended(String graph, long bytes) {
        return new Usage(graph, "ada", bytes, true);
    }

    @Test
    void aGraphCountsFromItsAdmissionToItsEndAndOnlyForItsOwner() {
        assertThat(accounts.admit("a", "ada", TWO_GRAPHS, 0)).isEmpty();
        assertThat(accounts.admit("b", "ada", TWO_GRAPHS, 0)).isEmpty();

        assertThat(accounts.admit("c", "ada", TWO_GRAPHS, 0).orElseThrow())
                .contains("ada has 2 graphs open", "akkord.access.users.ada.open-graphs");
        assertThat(accounts.admit("b", "ada", TWO_GRAPHS, 0)).isEmpty();
        assertThat(accounts.admit("d", "bob", TWO_GRAPHS, 0)).isEmpty();
        accounts.report(ended("a", 0), 0);
        assertThat(accounts.admit("c", "ada", TWO_GRAPHS, 0)).isEmpty();
    }

    @Test
    void anAdmissionThatNothingFollowsLapsesButAKeptGraphThatSleepsCounts() {
        accounts.admit("never sent", "ada", TWO_GRAPHS, 0);
        accounts.admit("asleep", "ada", TWO_GRAPHS, 0);
        accounts.keep("asleep", "ada", 0, true);

        assertThat(accounts.silent(Accounts.LAPSE_MILLIS)).isEmpty();
        accounts.silent(LATE).forEach(accounts::lapse);

        assertThat(accounts.admit("b", "ada", TWO_GRAPHS, LATE)).isEmpty();
        assertThat(accounts.admit("c", "ada", TWO_GRAPHS, LATE)).isPresent();
    }

    @Test
    void storedBytesCountUntilTheirGraphIsDeleted() {
        Quota quota = new Quota(0, 0, 1000);
        accounts.keep("a", "ada", 600, false);
        accounts.keep("b", "ada", 0, true);
        accounts.report(ended("b", 400), 0);
        accounts.report(ended("from before the quota", 5000), 0);

        assertThat(accounts.admit("c", "ada", quota, 0).orElseThrow()).contains("stored 1000 bytes", "akkord delete");
        accounts.forget("a");
        assertThat(accounts.admit("c", "ada", quota, 0)).isEmpty();
    }
}
