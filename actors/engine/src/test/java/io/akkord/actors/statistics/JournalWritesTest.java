package io.akkord.actors.statistics;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class JournalWritesTest {
    private static final long SECOND = 1_000_000_000;

    private long now;
    private final JournalWrites writes = new JournalWrites(() -> now);

    @Test
    void aWriteThatHangsIsTroubleWhateverOthersDo() {
        writes.begun("slow");
        now += 11 * SECOND;
        writes.begun("quick");
        writes.committed("quick");
        assertThat(writes.trouble()).contains("a write to the journal has been in progress for 11 s");

        writes.committed("slow");
        writes.ended("slow");
        assertThat(writes.trouble()).isEmpty();
        assertThat(writes.failures()).isZero();
        assertThat(writes.times().sumSeconds()).isEqualTo(11);
    }

    @Test
    void aFailureCountsUntilAWriteSucceedsOrForAWhile() {
        writes.begun("a");
        writes.ended("a");
        assertThat(writes.trouble()).isPresent();
        writes.begun("b");
        writes.committed("b");
        assertThat(writes.trouble()).isEmpty();

        writes.begun("c");
        writes.ended("c");
        now += 29 * SECOND;
        assertThat(writes.trouble()).isPresent();
        now += SECOND;
        assertThat(writes.trouble()).isEmpty();
        assertThat(writes.failures()).isEqualTo(2);
    }
}
