package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.samples.waiting.Approval;
import io.akkord.samples.waiting.TicketDesk;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sweeps workflows that sleep, have children or store large results, as well as entities and schedules. */
class WorkflowSweepsTest {
    @Test
    void anEntityGivesEachCustomerOneTicket() {
        var sweep = Sweep.of(
                Object::new,
                (akkord, world) -> assertThat(Stream.of("Ada", "Ada", "Grace")
                                .map(customer -> TicketDesk.draw(akkord, customer))
                                .toList())
                        .containsExactly(1, 1, 2),
                (akkord, world) -> {
                    if (!Outcomes.isCancelled(
                            akkord.attach(akkord.entity("desk", TicketDesk::new).id()))) {
                        assertThat(TicketDesk.draw(akkord, "Barbara")).isEqualTo(3);
                    }
                });

        KnownFaults.assertExactlyFoundBy("entity", sweep.withMaxRuns(60));
    }

    @Test
    void aScheduleStartsEachRunOnce() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> {
                    akkord.schedule(
                            "report",
                            Schedule.every("0 3 * * *"),
                            due -> due.flatMap(time -> services.step("report of " + time)));
                    akkord.advance(Duration.between(akkord.now(), Instant.parse("2001-01-02T12:00:00Z")));
                },
                (akkord, services) -> {
                    assertThat(services.actions()).doesNotHaveDuplicates();
                    if (Results.await(akkord.graphs()).stream()
                            .noneMatch(graph -> graph.state() == GraphStatus.State.CANCELLED)) {
                        services.assertHistoryIsOneOf("report of 2001-01-01T03:00:00Z, report of 2001-01-02T03:00:00Z");
                    }
                });

        KnownFaults.assertExactlyFoundBy("schedule", sweep.withMaxRuns(60));
    }

    @Test
    void aPassivatedWorkflowWakesForItsTimerAndItsSignal(@TempDir Path directory) {
        var sweep = Sweep.of(
                () -> Outbox.in(directory),
                (akkord, outbox) -> {
                    GraphHandle<String> order = akkord.submit("order", Approval.of("order", outbox.directory()));
                    // Nobody asks for the result meanwhile, since that would wake the workflow.
                    Instant approval = Instant.parse("2001-01-02T12:00:00Z");
                    if (akkord.now().isBefore(approval)) {
                        akkord.advance(Duration.between(akkord.now(), approval));
                    }
                    akkord.signal(order.id(), "approved", true, "approval-1");
                },
                (akkord, outbox) -> {
                    GraphHandle<?> order = akkord.attach("order", Object.class);
                    if (!Outcomes.isCancelled(order)) {
                        assertThat(outbox.letters())
                                .containsExactly("Please look at order, day 1", "Please look at order, day 2");
                    }
                    Outcomes.assertResultUnlessCancelled(order, "approved");
                });

        KnownFaults.assertExactlyFoundBy("passivated approval", sweep.withMaxRuns(80));
    }

    @Test
    void aParentSignalsItsChildAndImportsItsLargeResult() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> akkord.compute(
                        "parent", Task.call(() -> parent(services)).impure()),
                (akkord, services) -> {
                    if (Results.await(akkord.graphs()).stream()
                            .noneMatch(graph -> graph.state() == GraphStatus.State.CANCELLED)) {
                        assertThat(akkord.attach("parent", String.class).await())
                                .isEqualTo(Services.receipt("ship to Ada"));
                        services.assertHistoryIsOneOf("ship to Ada, notify");
                    }
                    services.assertHistoryIsOneOf("", "ship to Ada", "ship to Ada, notify");
                });

        KnownFaults.assertExactlyFoundBy("child", sweep.withMaxRuns(80));
    }

    static String parent(Services services) {
        Session session = Session.current();
        GraphHandle<String> child =
                session.submit("child", Task.call(() -> child(services)).impure());
        session.signal("child", "address", "Ada");
        String receipt = child.await();
        session.compute(services.step("notify"));
        return receipt;
    }

    static String child(Services services) {
        String address = Session.current().compute(Task.awaiting("address", String.class));
        return Session.current()
                .compute(Task.call(services::actWithReceipt, "ship to " + address)
                        .effect());
    }

    @Test
    void aChargeWithALargeReplyIsNeverFollowedByAnInvoice() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> {
                    akkord.submit(
                            "order", Task.call(() -> chargeOrInvoice(services)).impure());
                    akkord.advance(Duration.ofSeconds(1));
                    akkord.signal("order", "packed", true, "packed-1");
                },
                (akkord, services) -> {
                    GraphHandle<?> order = akkord.attach("order", Object.class);
                    services.assertHistoryOf(order, "charge", "ship");
                    Outcomes.assertResultUnlessCancelled(order, Services.receipt("charge"));
                });

        KnownFaults.assertExactlyFoundBy("large reply", sweep.withMaxRuns(80));
    }

    static String chargeOrInvoice(Services services) {
        Session session = Session.current();
        String receipt;
        try {
            receipt = session.compute(
                    Task.call(services::actWithReceipt, "charge").effect());
        } catch (TaskFailedException e) {
            receipt = session.compute(services.step("invoice"));
        }
        session.compute(Task.awaiting("packed", Boolean.class));
        session.compute(services.step("ship"));
        return receipt;
    }

    @Test
    void aLargeReplyOutlastsThePassivationOfItsWorkflow() {
        var sweep = Sweep.of(
                Services::new,
                (akkord, services) -> {
                    Task<String> receipt =
                            Task.call(services::actWithReceipt, "charge").effect();
                    Task<Instant> delivery = Task.after(Duration.ofDays(1));
                    akkord.submit(
                            "order",
                            Task.combine((text, due) -> services.act("file " + text.length()), receipt, delivery)
                                    .effect());
                    akkord.advance(Duration.ofDays(2));
                },
                (akkord, services) -> services.assertHistoryOf(
                        akkord.attach("order", Object.class),
                        "charge",
                        "file " + Services.receipt("charge").length()));

        KnownFaults.assertExactlyFoundBy("stored reply", sweep.withMaxRuns(120));
    }

    @Test
    void aWorkflowExposesItsLastState() {
        var sweep = Sweep.of(
                Object::new,
                (akkord, world) -> {
                    akkord.submit(
                            "order",
                            Task.call(WorkflowSweepsTest::exposingOrder).impure());
                    akkord.signal("order", "paid", "receipt 1", "payment-1");
                },
                (akkord, world) -> {
                    GraphHandle<?> order = akkord.attach("order", Object.class);
                    Outcomes.assertResultUnlessCancelled(order, "receipt 1");
                    if (!Outcomes.isCancelled(order)) {
                        assertThat(Results.await(order.exposed("state", String.class)))
                                .contains("paid");
                    }
                });

        KnownFaults.assertExactlyFoundBy("exposed state", sweep.withMaxRuns(40));
    }

    static String exposingOrder() {
        Session.current().expose("state", "waiting for the payment");
        String receipt = Session.current().compute(Task.awaiting("paid", String.class));
        Session.current().expose("state", "paid");
        return receipt;
    }
}
