package io.akkord.core.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Limit;
import io.akkord.core.coordination.ArbiterClient.Ticket;
import io.akkord.core.coordination.Ask.Kind;
import io.akkord.core.coordination.Request.Phase;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Askers and an arbiter that crashes, over a network that loses, repeats and delays. */
class FaultyCoordinationTest {

    private static final Limit X = new Limit("x", 3, Duration.ZERO);
    private static final Limit Y = new Limit("y", 2, Duration.ZERO);
    private static final Limit RATE = new Limit("x", 4, Duration.ofMillis(300));
    private static final List<List<Limit>> LIMITS = List.of(List.of(X), List.of(Y), List.of(X, Y), List.of(X, RATE));
    private static final int FAULTY_STEPS = 5000;

    private record Job(ArbiterClient asker, Ask ask, Ticket ticket) {
        boolean needs(Limit limit) {
            return ask.needs().contains(Need.of(limit));
        }
    }

    private final Court court = new Court();
    private final List<ArbiterClient> askers =
            List.of(new ArbiterClient("0"), new ArbiterClient("1"), new ArbiterClient("2"));
    private final List<Runnable> network = new ArrayList<>();
    private final List<Runnable> late = new ArrayList<>();
    private final List<Job> jobs = new ArrayList<>();
    private final List<Integer> put = new ArrayList<>();
    private final List<Integer> taken = new ArrayList<>();
    private final List<Long> beginnings = new ArrayList<>();
    private SplittableRandom random;

    static LongStream seeds() {
        return LongStream.rangeClosed(1, 20);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void noLimitIsPassedEachItemIsTakenOnceAndNobodyWaitsForEver(long seed) {
        random = new SplittableRandom(seed);
        for (int step = 0; step < FAULTY_STEPS; step++) {
            if (jobs.size() < 20) {
                addJob();
            }
            strike();
            step();
        }
        for (int step = 0; step < FAULTY_STEPS && !jobs.isEmpty(); step++) {
            step();
        }

        assertThat(jobs).isEmpty();
        ArbiterClient last = new ArbiterClient("last");
        for (long left = court.ask(last, Ask.of(Kind.COUNT, "q")).answer().number(); left > 0; left--) {
            took(court.ask(last, Ask.of(Kind.TAKE, "q")).answer());
        }
        assertThat(taken.stream().sorted()).hasSizeGreaterThan(50).isEqualTo(put);
    }

    private void addJob() {
        Ask ask = switch (random.nextInt(4)) {
            case 0 -> {
                put.add(put.size());
                yield Ask.of(Kind.PUT, "q")
                        .with(ByteBuffer.allocate(4).putInt(put.size() - 1).array());
            }
            case 1 -> Ask.of(Kind.TAKE, "q");
            default -> Ask.permit(oneOf(LIMITS));
        };
        ArbiterClient asker = oneOf(askers);
        jobs.add(new Job(asker, ask, asker.ask(ask)));
    }

    private void strike() {
        if (random.nextInt(100) == 0) {
            court.restart();
        }
        if (!network.isEmpty() && random.nextInt(5) == 0) {
            late.add(random.nextBoolean() ? oneOf(network) : network.remove(0));
        }
        if (!late.isEmpty() && random.nextInt(4) == 0) {
            oneOf(late.subList(Math.max(0, late.size() - 20), late.size())).run();
        }
    }

    private void step() {
        court.now += 5_000_000;
        for (ArbiterClient asker : askers) {
            if (asker.hasNews() || (!asker.isIdle() && random.nextInt(20) == 0)) {
                Request request = asker.request(court.now);
                network.add(() -> court.arbiter.received(request, court.now));
            }
        }
        court.decide()
                .forEach((owner, reply) ->
                        network.add(() -> askers.get(Integer.parseInt(owner)).received(reply)));
        while (!network.isEmpty() && random.nextInt(3) > 0) {
            network.remove(random.nextInt(network.size())).run();
        }
        List.copyOf(jobs).stream()
                .filter(job -> random.nextInt(5) == 0)
                .filter(this::ends)
                .forEach(jobs::remove);
    }

    private boolean ends(Job job) {
        Ticket ticket = job.ticket();
        if (job.ask().kind() != Kind.PERMIT) {
            job.asker().advance(ticket, Phase.LAST_TRY);
            Optional.ofNullable(ticket.answer())
                    .filter(answer -> answer.value().length > 0)
                    .ifPresent(this::took);
            return ticket.answer() != null;
        }
        if (ticket.isInUse()) {
            job.asker().drop(ticket);
            return true;
        }
        if (job.asker().holds(ticket, court.now)) {
            begin(job);
        }
        return false;
    }

    private void begin(Job job) {
        job.asker().advance(job.ticket(), Phase.BEGUN);
        for (Limit limit : List.of(X, Y)) {
            assertThat(jobs.stream()
                            .filter(each -> each.ticket().isInUse() && each.needs(limit))
                            .count())
                    .isLessThanOrEqualTo(limit.size());
        }
        if (job.needs(RATE)) {
            beginnings.removeIf(at -> court.now - at > RATE.period().toNanos());
            beginnings.add(court.now);
            assertThat(beginnings).hasSizeLessThanOrEqualTo(RATE.size());
        }
    }

    private void took(Answer answer) {
        taken.add(ByteBuffer.wrap(answer.value()).getInt());
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
