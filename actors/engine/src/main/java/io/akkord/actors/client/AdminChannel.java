package io.akkord.actors.client;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import io.akkord.actors.membership.AdminLookup;
import io.akkord.actors.operator.OperatorChannel;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.actors.serialization.ActorRecipient;
import io.akkord.api.AkkordException;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.core.access.Pass;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.client.ResultFetcher;
import io.akkord.execution.clock.AwakeClock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks the endpoint of one coordinator, and of another if that does not answer. Questions change nothing. Safe for several threads. */
final class AdminChannel implements OperatorChannel {

    private static final Duration TRY = Duration.ofSeconds(20);
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ActorGatewayClient gateway;

    private volatile @Nullable ActorRef<AdminCommand> endpoint;

    AdminChannel(ActorGatewayClient gateway) {
        this.gateway = gateway;
    }

    @Override
    public Optional<String> user() {
        return gateway.pass().map(Pass::name);
    }

    @Override
    public <R extends AdminReply> R ask(Class<R> kind, Function<ActorRef<AdminReply>, AdminCommand> question) {
        for (long since = AwakeClock.nanoTime(); hasTime(since); ) {
            Optional<AdminReply> reply = endpoint().flatMap(found -> tryOnce(found, question));
            if (reply.isPresent()) {
                return expect(kind, reply.get());
            }
            endpoint = null;
            gateway.checkBuilds();
            pause();
        }
        throw gateway.unavailable(PATIENCE);
    }

    private boolean hasTime(long since) {
        return gateway.hasOwnCoordinator() || (!AwakeClock.isOver(PATIENCE, since) && !gateway.isClosed());
    }

    private void pause() {
        CompletableFuture<Void> pause = new CompletableFuture<>();
        gateway.later(() -> pause.complete(null));
        Results.await(pause);
    }

    @Override
    public <R extends ClientReply> R askGraph(
            Class<R> kind, GraphId graph, Function<Recipient<ClientReply>, GraphCommand> command) {
        ClientReply reply = Results.await(gateway.ask(graph.value(), command));
        if (reply instanceof ClientReply.Accepted accepted && accepted.status().epoch() == 0) {
            throw ResultFetcher.unknown(graph);
        }
        if (!kind.isInstance(reply)) {
            throw ResultFetcher.exception(reply);
        }
        return kind.cast(reply);
    }

    private static <R> R expect(Class<R> kind, AdminReply reply) {
        return switch (reply) {
            case AdminReply.Failed(var message) ->
                throw new AkkordException("the coordinator could not answer: " + message + "; check its log");
            case AdminReply.Refused(var message) -> throw ResultFetcher.exception(new ClientReply.Refused(message));
            case AdminReply.Load _,
                    AdminReply.Activity _,
                    AdminReply.Converted _,
                    AdminReply.Nodes _,
                    AdminReply.Workload _,
                    AdminReply.Histories _,
                    AdminReply.Found _,
                    AdminReply.Identified _,
                    AdminReply.End _,
                    AdminReply.Events _,
                    AdminReply.ResultsAt _,
                    AdminReply.Measurements _,
                    AdminReply.Names _,
                    AdminReply.StateFileNames _,
                    AdminReply.StateBytes _,
                    AdminReply.Pools _ -> kind.cast(reply);
        };
    }

    private Optional<AdminReply> tryOnce(
            ActorRef<AdminCommand> found, Function<ActorRef<AdminReply>, AdminCommand> question) {
        return answer(ActorRecipient.<AdminReply>ask(
                gateway.system(), asker -> found.tell(signed(question.apply(ActorRecipient.refOf(asker)))), TRY));
    }

    private AdminCommand signed(AdminCommand command) {
        return gateway.pass()
                .filter(any -> !(command instanceof AdminCommand.Signed))
                .<AdminCommand>map(own -> new AdminCommand.Signed(own, command))
                .orElse(command);
    }

    private static <T> Optional<T> answer(CompletionStage<T> asked) {
        return Results.await(asked.handle((reply, silent) -> Optional.ofNullable(reply)));
    }

    /** Empty if no coordinator answers now. */
    private Optional<ActorRef<AdminCommand>> endpoint() {
        ActorRef<AdminCommand> known = endpoint;
        if (known != null) {
            return Optional.of(known);
        }
        for (Address coordinator : gateway.coordinators()) {
            Optional<ActorRef<AdminCommand>> found = answer(AdminLookup.of(gateway.system(), coordinator));
            if (found.isPresent()) {
                endpoint = found.get();
                return found;
            }
        }
        return Optional.empty();
    }
}
