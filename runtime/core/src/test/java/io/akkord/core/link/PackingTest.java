package io.akkord.core.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PackingTest {

    /** Nodes of other builds unpack them. */
    @Test
    void messagesStandTogetherAsTheyAlwaysDid() {
        List<byte[]> messages = List.of(new byte[] {5}, new byte[] {6, 7});
        byte[] together = {127, 0, 0, 0, 1, 5, 0, 0, 0, 2, 6, 7};
        assertThat(MessageBatching.pack(messages, together.length)).containsExactly(together);
        assertThat(MessageBatching.unpack(together)).containsExactlyElementsOf(messages);
    }
}
