package io.akkord.samples.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.TestSession;
import io.akkord.api.GraphHandle;
import io.akkord.api.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WaitingExamplesTest {

    private final TestSession akkord = TestSession.start();

    @TempDir
    Path outbox;

    @Test
    void anOrderThatIsApprovedOnItsThirdDayHasHadThreeLettersWhateverDied() {
        akkord.killWorkerIn(key -> true);
        GraphHandle<String> order = akkord.submit("order-7", Approval.of("order 7", outbox.toString()));

        akkord.advance(Duration.ofHours(50));
        akkord.signal("order-7", "approved", true);

        assertThat(order.await()).isEqualTo("approved");
        assertThat(outbox.toFile().list()).hasSize(3);
    }

    @Test
    void anOrderThatNobodyLooksAtExpiresAfterAWeek() {
        Instant ordered = akkord.now();

        assertThat(akkord.compute(Approval.of("order 8", outbox.toString()))).isEqualTo("expired");

        assertThat(Duration.between(ordered, akkord.now())).hasDays(7);
    }

    @Test
    void aSubscriptionThatIsCancelledInItsThirdMonthIsChargedThreeTimesWhateverDied() {
        Map<String, Integer> charges = new HashMap<>();
        Subscriptions service =
                new Subscriptions(akkord, (customer, cents, key) -> "receipt " + charges.put(key, cents));
        akkord.withInstance("subscriptions", service).killWorkerIn(key -> true);

        GraphHandle<Integer> months = service.subscribe("ada");
        akkord.advance(Duration.ofDays(70));
        service.cancel("ada");

        assertThat(months.await()).isEqualTo(3);
        assertThat(charges.values()).containsExactly(990, 990, 990);
    }

    @Test
    void eachNightHasThePricesOfItsDay() {
        NightlyValuation.start(akkord, List.of("tea", "tea"));

        for (long price : List.of(100L, 120L)) {
            akkord.unpublish("prices");
            akkord.publish("prices", Task.literal(Map.of("tea", price)));
            akkord.advance(Duration.ofDays(1));
        }

        assertThat(akkord.attach("valuation.20010101T030000Z", Long.class).await())
                .isEqualTo(200);
        assertThat(akkord.attach("valuation.20010102T030000Z", Long.class).await())
                .isEqualTo(240);
    }
}
