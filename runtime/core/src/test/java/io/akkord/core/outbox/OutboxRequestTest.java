package io.akkord.core.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Attributes;
import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.Ordering;
import io.akkord.api.ShardingStrategy;
import io.akkord.core.attribute.AttributeKeys;
import io.akkord.core.protocol.ClientReply;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutboxRequestTest {

    @Test
    void storedRequestsKeepTheirBytesAndAllOptions() {
        GraphOptions options = new GraphOptions(
                Optional.empty(),
                ShardingStrategy.HASH,
                Ordering.CRITICAL_PATH,
                Durability.RECORDED,
                true,
                false,
                5,
                6,
                2,
                Optional.of("p"),
                Optional.of(-3));
        List<OutboxRequest> requests = List.of(
                new OutboxRequest.Start(options, Optional.of(""), 7, new byte[] {8}),
                new OutboxRequest.Signal(1, "n", List.of("t"), new byte[] {2}));

        assertThat(GraphOptions.class.getRecordComponents())
                .as("the options that a start stores")
                .hasSize(11);
        assertThat(requests)
                .allSatisfy(request -> assertThat(OutboxRequest.decode(request.encode()))
                        .usingRecursiveComparison()
                        .isEqualTo(request));
        assertThat(requests)
                .map(request -> HexFormat.of().formatHex(request.encode()))
                .containsExactly(
                        "0104484153480d435249544943414c5f50415448085245434f524445440100000000000000000506400000000000000001017001022d33010000000000000000070108",
                        "020000000000000001016e0101740102");
    }

    @Test
    void aProblemOfTheSurroundingsOnlyPostponesARequest() {
        assertThat(List.<ClientReply>of(
                        new ClientReply.Damaged("damaged"),
                        new ClientReply.Refused("full", Attributes.NONE.with(AttributeKeys.TEMPORARY, true)),
                        new ClientReply.Refused("mixed", Attributes.NONE.with(AttributeKeys.MIXED_PARTS, true))))
                .map(reply -> OutboxDelivery.of(reply).outcome())
                .containsOnly(OutboxDelivery.Outcome.POSTPONED);
    }
}
