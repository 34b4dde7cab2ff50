package io.akkord.persistence.replay;

import io.akkord.persistence.leveldb.Machine;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.RegisterExtension;

/** One engine writes the journal, and the other one damages, reads and repairs it. */
class GraphJournalInTurnTest {

    @Nested
    class WrittenByTheJavaEngine extends GraphJournalTest {
        @RegisterExtension
        final Machine machine = Machine.FROM_ARM;
    }

    @Nested
    class WrittenByTheNativeEngine extends GraphJournalTest {
        @RegisterExtension
        final Machine machine = Machine.TO_ARM;
    }
}
