package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.TestSession;
import io.akkord.api.GraphCancelledException;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.samples.waiting.Trip;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Sweeps the sagas of the manual and the samples. Every booking that has happened must be kept or released. Where a known fault shows
 * at only one point, the sweep has enough runs for every single disturbance.
 */
class SagaSweepsTest {
    private static final Duration THINKING_TIME = Duration.ofSeconds(5);

    @Test
    void theTutorialShipsOrReleasesAnOrder() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> place(akkord, Task.call(() -> order(services, 2_500))),
                (akkord, services) -> assertOrder(akkord, services, "reserve, charge, ship", "shipped"));

        KnownFaults.assertExactlyFoundBy("paid order", sweep.withMaxRuns(175));
    }

    @Test
    void theTutorialReleasesAnOrderWhoseCardIsDeclined() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> place(akkord, Task.call(() -> order(services, 99_000))),
                (akkord, services) -> assertOrder(akkord, services, "reserve, release", "not paid: card declined"));

        KnownFaults.assertExactlyFoundBy("declined order", sweep.withMaxRuns(150));
    }

    @Test
    void theSpringGuideReleasesAnOrderOnlyIfItIsCancelled() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> place(akkord, Task.call(() -> springOrder(services))),
                (akkord, services) -> assertOrder(akkord, services, "reserve, charge", "paid"));

        KnownFaults.assertExactlyFoundBy("Spring order", sweep.withMaxRuns(120));
    }

    private static void place(TestSession akkord, Task<String> workflow) {
        GraphHandle<String> order = akkord.submit("order", workflow.impure());
        akkord.advance(THINKING_TIME);
        Outcomes.signalUnlessEnded(akkord, order, "approved");
    }

    /** Only a cancellation is a reason to release the goods of an order that could be paid. */
    private static void assertOrder(Session akkord, Services shop, String history, String result) {
        GraphHandle<String> order = akkord.attach("order", String.class);
        if (Outcomes.isCancelled(order)) {
            shop.assertHistoryIsOneOf("", "reserve, release", history);
        } else {
            shop.assertHistoryIsOneOf(history);
            assertThat(order.await()).isEqualTo(result);
        }
    }

    static String order(Services shop, int cents) {
        step(shop.step("reserve"));
        boolean paid = false;
        try {
            if (!isApproved()) {
                return "not approved";
            }
            step(Task.call(shop::charge, cents));
            paid = true;
        } catch (TaskFailedException e) {
            return "not paid: " + e.getCause().getMessage();
        } finally {
            if (!paid) {
                step(shop.step("release"));
            }
        }
        step(shop.step("ship"));
        return "shipped";
    }

    static String springOrder(Services shop) {
        step(shop.step("reserve"));
        boolean paid = false;
        try {
            paid = isApproved() && pay(shop);
        } finally {
            if (!paid) {
                step(shop.step("release"));
            }
        }
        return paid ? "paid" : "released";
    }

    private static boolean pay(Services shop) {
        try {
            step(shop.step("charge"));
            return true;
        } catch (TaskFailedException e) {
            return false;
        }
    }

    private static boolean isApproved() {
        return Session.current()
                .compute(Task.awaiting("approved", Boolean.class, Duration.ofDays(3)))
                .orElse(false);
    }

    private static void step(Task<String> call) {
        Session.current().compute(call.effect().withRetry(RetryPolicy.tries(5).on(IOException.class)));
    }

    @Test
    void aChainReleasesTheCarWhenTheHotelIsFull() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> akkord.compute("trip", chain(services)),
                (akkord, services) -> services.assertHistoryIsOneOf("", "book car, release car"));

        KnownFaults.assertExactlyFoundBy("chain", sweep.withMaxRuns(35));
    }

    private static Task<String> chain(Services services) {
        return services.step("book car")
                .flatMap(car -> services.step("book hotel")
                        .recover(IllegalStateException.class, full -> services.step("release car")))
                .within(Duration.ofDays(7));
    }

    @Test
    void aStackOfCompensationsReleasesEveryBookingInReverseOrder() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> akkord.compute(
                        "trip", Task.call(() -> bookTrip(services)).impure()),
                (akkord, services) -> {
                    // The guide tells an operator to resume a workflow whose compensation has failed.
                    GraphHandle<?> trip = akkord.attach("trip");
                    if (Outcomes.stateOf(trip) == GraphStatus.State.FAILED) {
                        Results.await(trip.retry("the operator"));
                        trip.await();
                    }
                    services.assertHistoryIsOneOf(
                            "", "book flight, release flight", "book flight, book car, release car, release flight");
                });

        KnownFaults.assertExactlyFoundBy("stack", sweep.withMaxRuns(230));
    }

    static List<String> bookTrip(Services services) {
        Session session = Session.current();
        List<String> done = new ArrayList<>();
        Deque<Task<String>> compensations = new ArrayDeque<>();
        try {
            for (String item : List.of("flight", "car", "hotel")) {
                done.add(session.compute(
                        Task.call(services::request, "book " + item).effect()));
                compensations.push(
                        Task.call(services::request, "release " + item).effect());
            }
        } catch (TaskFailedException | GraphCancelledException e) {
            compensations.forEach(compensation -> done.add(session.compute(compensation)));
        }
        return done;
    }

    @Test
    void aReleaseFollowsTheBookingsThatRanInParallel() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> akkord.compute(
                        "trip", Task.call(() -> bookBoth(services)).impure()),
                (akkord, services) -> services.assertHistoryIsOneOf("", "release car", "book car, release car"));

        KnownFaults.assertExactlyFoundBy("parallel bookings", sweep.withMaxRuns(165));
    }

    /** Without a disturbance, the car is booked before the hotel refuses. */
    static String bookBoth(Services services) {
        try {
            Session.current()
                    .compute(List.of(
                            Task.call(services::request, "book car")
                                    .effect()
                                    .withRetry(new RetryPolicy(10, Duration.ofSeconds(1), 2, Duration.ofSeconds(4))),
                            Task.call(services::actAfter, "book hotel", 500).effect()));
            return "booked";
        } catch (TaskFailedException | GraphCancelledException e) {
            Session.current().compute(services.step("release car"));
            // The workflow stays open for a complaint.
            return Session.current()
                    .compute(Task.awaiting("complaint", String.class, Duration.ofSeconds(15)))
                    .orElse("released");
        }
    }

    @Test
    void aRefundFollowsTheChargeThatHasTimedOut() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> akkord.compute(
                        "payment",
                        Task.call(services::actAfter, "charge", 2_000)
                                .effect()
                                .within(Duration.ofSeconds(3))
                                .recover(WaitTimeoutException.class, late -> services.step("refund"))),
                (akkord, services) -> services.assertHistoryIsOneOf("", "charge", "refund", "charge, refund"));

        KnownFaults.assertExactlyFoundBy("timed charge", sweep.withMaxRuns(75));
    }

    @Test
    void theTripSampleReleasesTheRoomWhenThePaymentIsRefused(@TempDir Path directory) {
        var sweep = Sweep.of(
                () -> Outbox.in(directory),
                (akkord, outbox) -> {
                    GraphHandle<String> trip = akkord.submit("trip", Trip.of("Ada", outbox.directory()));
                    akkord.advance(THINKING_TIME);
                    akkord.signal("trip", "refused", "no funds", "refusal-1");
                    assertThat(trip.await()).isEqualTo("refused");
                },
                (akkord, outbox) -> assertRoomIsFree(outbox));

        KnownFaults.assertExactlyFoundBy("refused trip", sweep.withMaxRuns(50));
    }

    @Test
    void theTripSampleReleasesTheRoomWhenNoPaymentComes(@TempDir Path directory) {
        var sweep = Sweep.of(
                () -> Outbox.in(directory),
                (akkord, outbox) -> assertThat(akkord.compute("trip", Trip.of("Ada", outbox.directory())))
                        .isEqualTo("expired"),
                (akkord, outbox) -> assertRoomIsFree(outbox));

        KnownFaults.assertExactlyFoundBy("expired trip", sweep.withMaxRuns(50));
    }

    private static void assertRoomIsFree(Outbox outbox) throws IOException {
        List<String> letters = outbox.letters();
        assertThat(letters)
                .withFailMessage("the outbox has %s", letters)
                .isIn(List.of(), List.of("Book a room for Ada", "Release the room of Ada"));
    }
}
