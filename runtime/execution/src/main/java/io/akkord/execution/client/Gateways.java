package io.akkord.execution.client;

import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.core.protocol.ReplyInbox;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;

/** The gateways that a client can reach. They are numbered, and the client moves to the next one when one is silent. */
public interface Gateways {
    /** The number of the gateway to use now. */
    int way();

    void tell(int way, GatewayCommand command);

    /** Asks once, and fails with a {@link TimeoutException} if there is no answer in time. */
    CompletionStage<ClientReply> ask(
            int way, Function<Recipient<ClientReply>, GatewayCommand> question, Duration tryTime);

    /** This gateway has not answered. */
    void avoid(int way);

    /** Opens an address for any number of replies, which arrive one at a time. It is empty while the transport restarts. */
    Optional<ReplyInbox> openInbox(Consumer<ClientReply> receiver);

    /** An address for replies that nobody needs. */
    Recipient<ClientReply> nobody();

    /** Whether the only coordinator is in the client's own process. */
    boolean isAlone();

    /** Completes when any coordinator shows that it is running, which it does even under overload. It fails if none does. */
    CompletionStage<?> probe();

    /** Names the gateways in an error message. */
    String describe();
}
