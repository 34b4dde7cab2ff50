package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.TestSession;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Saga;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sweeps random sagas with parallel steps, time-outs, sleeps, nested workflows and named children. */
class RandomSagasTest {
    private static final int SAGAS = Integer.getInteger("sagas", 12);
    private static final int RUNS = Integer.getInteger("saga.runs", 12);

    enum Kind {
        BOOKING,
        FAILS_BEFORE,
        FAILS_AFTER,
        NESTED,
        NAMED_CHILD
    }

    /**
     * @param name begins with the name of the part that contains it
     * @param limitMillis 0 for none
     * @param sleepSeconds how long the saga sleeps after it has started the part
     */
    record Part(
            String name,
            Kind kind,
            int millis,
            int limitMillis,
            boolean isParallel,
            int sleepSeconds,
            List<Part> parts) {

        static List<Part> draw(Random random, String parent, int depth) {
            return IntStream.range(0, 1 + random.nextInt(depth == 0 ? 4 : 2))
                    .mapToObj(n -> {
                        String name = parent + (char) ('a' + n);
                        int roll = random.nextInt(depth < 2 ? 20 : 16);
                        Kind kind = roll < 14
                                ? Kind.BOOKING
                                : roll < 16 ? Kind.values()[roll - 13] : Kind.values()[3 + roll % 2];
                        return new Part(
                                name,
                                kind,
                                random.nextInt(3) * 1_000,
                                random.nextInt(5) == 0 ? 500 + random.nextInt(4) * 1_000 : 0,
                                random.nextInt(3) == 0,
                                random.nextInt(6) == 0 ? 1 + random.nextInt(30) : 0,
                                roll < 16 ? List.of() : draw(random, name, depth + 1));
                    })
                    .toList();
        }

        Stream<String> bookings() {
            return parts.isEmpty() ? Stream.of(name) : parts.stream().flatMap(Part::bookings);
        }
    }

    /** The workflow, and the provider that it books with. The undo of a part releases all bookings inside of it. */
    static final class Agency {
        private final Map<String, String> tokens = new HashMap<>();
        private final Set<String> booked = new TreeSet<>();
        private final List<String> undone = new ArrayList<>();
        private final List<String> faults = new ArrayList<>();

        @Workflow("random-saga")
        void run(List<Part> parts) {
            Saga.run(saga -> {
                for (Part part : parts) {
                    Task<Void> step = taskOf(part);
                    Task<Void> limited =
                            part.limitMillis() == 0 ? step : step.within(Duration.ofMillis(part.limitMillis()));
                    Task<Void> undo = Task.run(this::undo, part.name());
                    if (part.isParallel()) {
                        saga.start(limited, undo);
                    } else {
                        saga.step(limited, undo);
                    }
                    if (part.sleepSeconds() > 0) {
                        Session.current().compute(Task.after(Duration.ofSeconds(part.sleepSeconds())));
                    }
                }
                return parts.size();
            });
        }

        private Task<Void> taskOf(Part part) {
            return switch (part.kind()) {
                case NESTED -> Task.run(this::run, part.parts());
                case NAMED_CHILD -> Task.run(this::runChild, part);
                default ->
                    Task.run(this::book, part).withRetry(RetryPolicy.tries(3).on(UncheckedIOException.class));
            };
        }

        @Workflow("random-child")
        void runChild(Part part) {
            Session.current()
                    .submit("child-" + part.name(), Task.run(this::run, part.parts()))
                    .await();
        }

        @Step("random-booking")
        void book(Part part) throws InterruptedException {
            TestSession.sleep(Duration.ofMillis(part.millis()));
            if (part.kind() != Kind.FAILS_BEFORE) {
                Sweep.request("the provider", () -> {
                    if (isFirst("book " + part.name())) {
                        booked.add(part.name());
                        undone.stream()
                                .filter(part.name()::startsWith)
                                .forEach(undo -> faults.add(part.name() + " is booked after the undo of " + undo));
                    }
                    return true;
                });
            }
            if (part.kind() != Kind.BOOKING) {
                throw new IllegalStateException("refused");
            }
        }

        @Step("random-undo")
        void undo(String name) {
            Sweep.request("the provider", () -> isFirst("undo " + name) && undone.add(name));
        }

        private boolean isFirst(String action) {
            String token = EffectToken.current().text();
            String first = tokens.putIfAbsent(action, token);
            if (first != null && !first.equals(token)) {
                faults.add(action + " has two tokens");
            }
            return first == null;
        }

        void check(GraphHandle<?> saga, List<Part> parts) {
            assertThat(faults).isEmpty();
            if (Outcomes.stateOf(saga) == GraphStatus.State.COMPLETED) {
                assertThat(undone).isEmpty();
                assertThat(booked)
                        .containsExactlyElementsOf(
                                parts.stream().flatMap(Part::bookings).toList());
            } else {
                assertThat(booked)
                        .as("bookings, of which %s are undone", undone)
                        .allMatch(name -> undone.stream().anyMatch(name::startsWith));
                assertThat(undone.stream().filter(name -> name.length() == 1).toList())
                        .isSortedAccordingTo(Comparator.reverseOrder());
            }
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(Integer.getInteger("saga.first", 1), SAGAS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void everyStepThatHasHappenedIsKeptOrUndoneOnceAfterItHasEnded(int seed) {
        List<Part> parts = Part.draw(new Random(seed * 7919L), "", 0);
        GraphOptions options = seed % 3 == 0
                ? GraphOptions.DEFAULT.withId("saga").withFailFast()
                : GraphOptions.DEFAULT.withId("saga");

        Sweep.of(
                        Agency::new,
                        (akkord, agency) -> akkord.submit(Task.run(agency::run, parts), options),
                        (akkord, agency) -> agency.check(akkord.attach("saga"), parts))
                .withSeed(seed)
                .withMaxRuns(RUNS)
                .verify();
    }
}
