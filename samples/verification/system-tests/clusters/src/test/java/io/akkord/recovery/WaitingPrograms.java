package io.akkord.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Graph;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.Results;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Programs whose graphs wait without a running task when the fault strikes. */
final class WaitingPrograms {

    private static final String LARGE = "x".repeat(100_000);
    private static final Duration TIMER = Duration.ofSeconds(3);

    private WaitingPrograms() {}

    /** One signal is sent before the fault and read after it. A scattered value is released before it. */
    static void signalsAndTimers(Run run) throws IOException {
        Session session = run.session();
        if (!run.isRestart()) {
            Task<String> scattered = session.scatter(LARGE);
            Task<String> signals = Task.awaiting("late", String.class).flatMap(WaitingPrograms::appendEarly);
            Graph graph = Graph.of(List.of(
                    scattered.map(String::length).withKey("taken"),
                    Task.combine(String::concat, scattered, signals).withKey("text"),
                    Task.after(TIMER).withKey("timer")));
            Results.await(session.submit(graph, GraphOptions.DEFAULT.withId(run.name()))
                    .result("taken"));
            session.release(scattered);
            session.signal(run.name(), "early", LARGE);
            run.gate().note("before", Instant.now());
        }
        run.gate().hold(run);

        session.signal(run.name(), "late", "!");

        Map<String, Object> results = session.attach(run.name()).await();
        assertThat(results.get("text")).isEqualTo(LARGE + "!" + LARGE);
        Instant beforeFault = Instant.parse(run.gate().notes("before").get(0));
        assertThat((Instant) results.get("timer"))
                .as("the timer does not begin again")
                .isBefore(beforeFault.plus(TIMER));
    }

    static Task<String> appendEarly(String late) {
        return Task.combine(String::concat, late, Task.awaiting("early", String.class));
    }

    static void schedule(Run run) {
        Session session = run.session();
        String listener = run.name() + "-listener";
        if (!run.isRestart()) {
            session.schedule(
                    run.name(),
                    Schedule.every("*/2 * * * * *"),
                    due -> Task.combine(WaitingPrograms::tell, listener, due).impure());
        }
        run.gate().hold(run);

        Instant afterFault = Instant.now();
        assertThat(session.compute(listener, tickAfter(afterFault, afterFault))).isAfter(afterFault);
        GraphHandle<?> schedule = session.attach(run.name());
        Results.await(schedule.cancel("it has run after the fault"));
    }

    /** Fails as long as nobody listens. */
    static Instant tell(String listener, Instant due) {
        Session.current().signal(listener, "tick", due);
        return due;
    }

    static Task<Instant> tickAfter(Instant time, Instant tick) {
        return tick.isAfter(time)
                ? Task.literal(tick)
                : Task.flatMap(WaitingPrograms::tickAfter, Task.literal(time), Task.awaiting("tick", Instant.class));
    }
}
