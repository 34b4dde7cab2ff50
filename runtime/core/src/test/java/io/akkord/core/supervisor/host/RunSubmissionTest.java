package io.akkord.core.supervisor.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Attributes;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.protocol.ClientReply;
import org.junit.jupiter.api.Test;

class RunSubmissionTest {
    @Test
    void aRunIsSubmittedAgainAfterATemporaryRefusal() {
        ClientReply full =
                new ClientReply.Refused("the disk is full", Attributes.NONE.with(AttributeKeys.TEMPORARY, true));

        assertThat(RunSubmission.outcomeOf(full)).isEmpty();
    }

    @Test
    void aLastingRefusalIsRecorded() {
        assertThat(RunSubmission.outcomeOf(new ClientReply.Refused("the name is taken")))
                .contains("the name is taken");
    }
}
