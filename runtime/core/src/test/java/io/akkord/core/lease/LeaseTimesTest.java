package io.akkord.core.lease;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class LeaseTimesTest {

    private static final long SECOND = 1_000_000_000L;

    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
    private final LeaseTimes leases = new LeaseTimes(now::get);
    private final List<Long> asked = new ArrayList<>();

    LeaseTimesTest() {
        leases.askBy(asked::add);
    }

    @Test
    void onlyTheRegistrationUnderWhichTheGraphIsLinkedCounts() {
        leases.linked("g", 7);
        leases.confirmed(8, now.get(), SECOND);
        assertThat(leases.isCertain("g")).isFalse();
        leases.linked("g", 8);
        assertThat(leases.isCertain("g")).isTrue();
        leases.ended(8);
        assertThat(leases.isCertain("g")).isFalse();
    }

    @Test
    void whatIsNotCertainIsAskedOnceAndTheAnswerIsWaitedFor() {
        assertThat(leases.isCertain("g")).isFalse();
        assertThat(asked).as("no coordinator has it").isEmpty();
        leases.linked("g", 7);
        assertThat(leases.isCertain("g")).isFalse();
        assertThat(leases.isCertain("g")).isFalse();
        assertThat(asked).containsExactly(7L);
        assertThat(leases.confirmed(8, now.get(), SECOND)).as("of another one").isFalse();
        assertThat(leases.confirmed(7, now.get(), SECOND)).isTrue();
        assertThat(leases.isCertain("g")).isTrue();
        assertThat(leases.confirmed(7, now.get(), SECOND)).as("nobody waits").isFalse();
        now.addAndGet(SECOND / 10);
        assertThat(leases.isCertain("g")).isFalse();
        assertThat(asked).containsExactly(7L, 7L);
    }
}
