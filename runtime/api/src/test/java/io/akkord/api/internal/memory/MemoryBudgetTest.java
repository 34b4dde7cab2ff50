package io.akkord.api.internal.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.internal.WorkerEnvironment;
import io.akkord.api.internal.scratch.Provisions;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class MemoryBudgetTest {
    @Test
    void onlyAFurtherReservationWaitsForReportedMemory(@TempDir Path folder) throws InterruptedException {
        try (Provisions worker = new Provisions(folder, new Provisions.Limits(100, 4, List.of()), bytes -> {})) {
            MemoryBudget budget = MemoryBudget.of(new WorkerEnvironment(worker));
            budget.report("engine", 100);
            budget.report("cache", 50);
            assertThat(budget.isOverdrawn("engine")).isFalse();
            budget.reserve(30);
            assertThat(budget.isOverdrawn("engine")).isTrue();

            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> budget.reserve(10)).isInstanceOf(InterruptedException.class);
            budget.report("engine", 0);
            budget.reserve(10);
            budget.share();
            budget.share();
            assertThat(budget.shareBytes()).isEqualTo(5);
        }
    }
}
