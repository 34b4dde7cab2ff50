package io.akkord.samples.waiting;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.TestSession;
import io.akkord.api.GraphHandle;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class WorkflowExamplesTest {

    private final TestSession akkord = TestSession.start();

    @TempDir
    Path outbox;

    @Test
    void aTripReleasesItsRoomUnlessItIsPaid() {
        akkord.killWorkerIn(key -> true);
        List<GraphHandle<String>> trips = Stream.of("paid", "refused", "cancelled", "silent")
                .map(guest -> akkord.submit(
                        guest, Trip.of(guest, outbox.resolve(guest).toString())))
                .toList();

        akkord.advance(Duration.ofDays(2));
        akkord.signal("paid", "paid", 12_000L);
        akkord.signal("refused", "refused", "no funds");
        trips.get(2).cancel("no holiday");

        assertThat(Stream.of(0, 1, 3).map(trip -> trips.get(trip).await()))
                .containsExactly("booked", "refused", "expired");
        assertThat(trips.stream()
                        .map(trip -> outbox.resolve(trip.id().value()).toFile().list().length))
                .containsExactly(1, 2, 2, 2);
    }

    @Test
    void aTicketDeskGivesEachCustomerOneNumberWhateverDied() {
        akkord.killWorkerIn(key -> true);

        assertThat(Stream.of("ada", "bob", "ada", "cy").map(customer -> TicketDesk.draw(akkord, customer)))
                .containsExactly(1, 2, 1, 3);
    }
}
