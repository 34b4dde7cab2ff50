package io.akkord.actors.worker;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SpinBudgetTest {

    private final SpinBudget time = new SpinBudget();

    @Test
    void slotsThatHadNoTaskYetDoNotWaitAwake() {
        assertThat(time.left()).isZero();
    }

    @Test
    void eachTaskPaysForSomeTimeWhichIsUsedUp() {
        time.taskEnded();
        long one = time.left();
        time.taskEnded();

        assertThat(one).isPositive();
        assertThat(time.left()).isEqualTo(2 * one);

        time.spent(one);
        assertThat(time.left()).isEqualTo(one);

        time.spent(10 * one);
        assertThat(time.left()).isZero();
    }

    @Test
    void millionsOfTasksDoNotPayForSecondsOfWaiting() {
        for (int i = 0; i < 1_000_000; i++) {
            time.taskEnded();
        }

        assertThat(time.left()).isLessThan(1_000_000_000);
    }
}
