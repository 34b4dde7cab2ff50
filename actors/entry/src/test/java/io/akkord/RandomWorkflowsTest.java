package io.akkord;

import static io.akkord.LedgerSteps.signal;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.WaitTimeoutException;
import io.akkord.cluster.node.AkkordNode;
import io.akkord.persistence.audit.AuditedEvent;
import io.akkord.persistence.audit.GraphAudit;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.schema.GraphEventSchema;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random workflows of steps, recoveries, races, time limits, clean-ups and methods give what a sequential oracle gives: inline with
 * killed workers, and with a journal across a restart. The journals are audited.
 */
@Timeout(300)
class RandomWorkflowsTest {

    private static final int SEEDS = Integer.getInteger("seeds", 25);
    private static final int GROUP = 50;
    private static final String FAILED = "failed";

    public enum Shape {
        STEP,
        FAILURE,
        SIGNAL,
        EXPIRY,
        SEQUENCE,
        RECOVERY,
        OTHER_RECOVERY,
        RACE,
        LIMIT,
        GUARD,
        ABANDONED,
        METHOD
    }

    public record Part(Shape shape, String name, List<Part> parts) {

        static Part random(Random random, String name, int depth) {
            Shape shape =
                    Shape.values()[depth == 0 ? random.nextInt(4) : 2 + random.nextInt(Shape.values().length - 2)];
            return new Part(
                    shape,
                    name,
                    shape.compareTo(Shape.SEQUENCE) < 0
                            ? List.of()
                            : List.of(random(random, name + "l", depth - 1), random(random, name + "r", depth - 1)));
        }

        Task<String> task() {
            Part self = this;
            return switch (shape) {
                case STEP -> step(name);
                case FAILURE -> Task.call(RandomWorkflowsTest::fail, name).effect();
                case SIGNAL -> signal(name);
                case EXPIRY ->
                    never(name)
                            .within(Duration.ZERO)
                            .recover(WaitTimeoutException.class, late -> Task.literal("expired"));
                case SEQUENCE ->
                    left().flatMap(value -> self.right().map(other -> value + other))
                            .impure();
                case RECOVERY ->
                    left().recover(IOException.class, failure -> self.right()).impure();
                case OTHER_RECOVERY ->
                    left().recover(ArithmeticException.class, failure -> self.right())
                            .impure();
                case RACE -> Task.first(never(name), left());
                case LIMIT -> left().within(Duration.ofDays(1));
                case GUARD -> left().onCancel(() -> step(self.name)).impure();
                case ABANDONED -> Task.call(Part::abandon, this).impure();
                case METHOD -> Task.call(Part::method, this).impure();
            };
        }

        private static Task<String> never(String cleanUp) {
            return signal("never").onCancel(() -> step(cleanUp));
        }

        private Task<String> left() {
            return parts.get(0).task();
        }

        private Task<String> right() {
            return parts.get(1).task();
        }

        /** Cancels a method that has reserved something, whose clean-up then waits for a signal. */
        public String abandon() {
            Session own = Session.current();
            GraphHandle<String> holder = own.submit(Task.call(Part::hold, this).impure());
            own.compute(signal(name + "-held"));
            Results.await(holder.cancel("not wanted"));
            return own.compute(left());
        }

        public String hold() {
            Session own = Session.current();
            own.compute(step(name + "-hold"));
            try {
                own.signal(name.replaceAll("[lr]+$", ""), name + "-held", "yes");
                return own.compute(signal("never"));
            } finally {
                own.compute(signal(name).flatMap(LedgerSteps::step));
            }
        }

        public String method() {
            try {
                return Session.current().compute(left());
            } catch (TaskFailedException failure) {
                return Session.current().compute(right());
            }
        }

        /** Gives the result, and adds the steps that run. */
        String expected(List<String> steps) {
            if (shape == Shape.STEP || shape == Shape.EXPIRY || shape == Shape.RACE) {
                steps.add(name);
            }
            if (shape == Shape.ABANDONED) {
                steps.addAll(List.of(name, name + "-hold"));
            }
            String first = parts.isEmpty() ? name : parts.get(0).expected(steps);
            return switch (shape) {
                case FAILURE -> FAILED;
                case EXPIRY -> "expired";
                case SEQUENCE ->
                    first.equals(FAILED)
                            ? FAILED
                            : Optional.of(parts.get(1).expected(steps))
                                    .filter(second -> !second.equals(FAILED))
                                    .map(first::concat)
                                    .orElse(FAILED);
                case RECOVERY, METHOD -> first.equals(FAILED) ? parts.get(1).expected(steps) : first;
                default -> first;
            };
        }

        Stream<String> signals() {
            return Stream.concat(
                    Stream.of(name).filter(own -> shape == Shape.SIGNAL || shape == Shape.ABANDONED),
                    parts.stream().flatMap(Part::signals));
        }
    }

    public static String fail(String name) throws IOException {
        throw new IOException(name);
    }

    private final List<Part> programs = IntStream.rangeClosed(1, SEEDS)
            .mapToObj(seed -> Part.random(new Random(seed * 7919L), "seed" + seed, 4))
            .toList();

    private static void submit(Session session, List<Part> programs) {
        LedgerSteps.reset();
        programs.forEach(program ->
                session.submit(program.name(), Task.combine((value, end) -> value, program.task(), signal("end"))));
    }

    private static void finish(Session session, List<Part> programs) {
        programs.forEach(program -> Stream.concat(program.signals(), Stream.of("end"))
                .forEach(name -> session.signal(program.name(), name, name)));
        List<String> steps = new ArrayList<>();
        for (Part program : programs) {
            GraphHandle<String> graph = session.attach(program.name(), String.class);
            GraphStatus end = Statuses.awaitEnd(graph);
            assertThat(end.state() == GraphStatus.State.FAILED ? FAILED : graph.await())
                    .as("%s, %s", program, end)
                    .isEqualTo(program.expected(steps));
        }
        assertThat(Set.copyOf(LedgerSteps.TOKENS).stream().map(line -> line.split(" ")[0]))
                .containsExactlyInAnyOrderElementsOf(steps);
    }

    @Test
    void inlineTheyGiveTheResultsAndStepsOfTheOracle() {
        TestSession session = TestSession.start();
        session.killWorkerIn(key -> key.hashCode() % 3 == 0);
        submit(session, programs);
        finish(session, programs);
    }

    /** The programs run in groups, because a test session keeps only the last hundred graphs that nobody holds a handle of. */
    @Test
    void aTestSessionWithSeveralWorkersAgreesWithALocalSession(@TempDir Path directory) {
        try (Session local = Akkord.local(directory)) {
            for (int from = 0; from < SEEDS; from += GROUP) {
                List<Part> group = programs.subList(from, Math.min(SEEDS, from + GROUP));
                try (TestSession test = TestSession.start().withWorkers(3).withSeed(from)) {
                    for (Session session : List.of(test, local)) {
                        submit(session, group);
                        finish(session, group);
                    }
                }
            }
        }
    }

    @Test
    void acrossARestartTheyDoSoTooAndTheirJournalsPassTheAudit(@TempDir Path directory) {
        Config settings = ConfigFactory.parseMap(Map.of(
                        "akkord.directory",
                        directory.toString(),
                        "akkord.local.resume",
                        "on",
                        "akkord.coordinator.snapshot-every",
                        10,
                        "akkord.coordinator.lease",
                        "4 s",
                        "akkord.coordinator.adoption-grace",
                        "4 s"))
                .withFallback(ConfigFactory.load());
        try (AkkordNode node = AkkordNode.startLocal(settings)) {
            submit(node.akkord(), programs);
        }
        try (AkkordNode node = AkkordNode.startLocal(settings)) {
            finish(node.akkord(), programs);
        }
        try (GraphJournal journal = GraphJournal.open(directory.resolve("journal"))) {
            for (Part program : programs) {
                GraphAudit audit = new GraphAudit(program.name());
                assertThat(journal.forEach(
                                "graph|" + program.name(),
                                GraphEventSchema.INSTANCE,
                                stored -> audit.next(new AuditedEvent(stored.number(), "", stored.event()))))
                        .isEmpty();
                assertThat(audit.findings()).isEmpty();
            }
        }
    }
}
