package io.akkord.persistence.verify;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.persistence.schema.SampleEvents;
import org.junit.jupiter.api.Test;

class CheckpointLedgerTest {

    /** Its events go last, so a crash leaves them without the stored results that they speak of. */
    @Test
    void nothingIsMissingOfAGraphThatIsBeingDeleted() {
        CheckpointLedger ledger = new CheckpointLedger();
        SampleEvents.graph().stream()
                .filter(GraphEvent.TasksCompleted.class::isInstance)
                .forEach(ledger::apply);
        assertThat(ledger.digests()).isNotEmpty();

        ledger.apply(new GraphEvent.GraphPruned(9, 1, 0));

        assertThat(ledger.digests()).isEmpty();
    }
}
