package io.akkord.actors.errand;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Attributes;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.supervisor.decision.Instruction;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunSubmissionTest {
    @Test
    void aRunThatIsRefusedOnlyForNowIsNotRecordedAsSkipped() {
        List<String> recorded = new ArrayList<>();
        RunSubmission run = new RunSubmission(new Instruction.SubmitRun(1, new byte[0]), recorded::add);

        assertThat(run.take(
                        new ClientReply.Refused(
                                "the disk is full", Attributes.NONE.with(AttributeKeys.TEMPORARY, true)),
                        ask -> {}))
                .isFalse();
        assertThat(run.take(new ClientReply.Refused("the name is taken"), ask -> {}))
                .isTrue();

        assertThat(recorded).containsExactly("the name is taken");
    }
}
