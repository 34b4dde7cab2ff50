package io.akkord.actors.client;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Results;
import io.akkord.core.access.Pass;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.call.CommitBarrier;
import io.akkord.execution.clock.AwakeClock;
import io.akkord.execution.coordination.CoordinationClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the gateways of a cluster, one after the other if one does not answer. Every question is idempotent, so asking
 * again is safe. It outlives its actor system: what was not answered is asked by the next one. Whoever waits is told when the
 * session is closed. Safe for use by several threads.
 */
final class GatewayClient implements AutoCloseable {

    /** How long one try may take. */
    private static final Duration TRY = Duration.ofSeconds(3);

    /** As {@link #TRY}, for answers that come when something has happened. */
    private static final Duration LONG_TRY = Duration.ofSeconds(10);

    private final KnownVersion version = new KnownVersion(this);

    /** Before the next try: time for a coordinator that was knocked at, or for the next actor system. */
    private static final Executor LATER = CompletableFuture.delayedExecutor(300, TimeUnit.MILLISECONDS);

    /** How often a question is asked that nobody answers. */
    private enum Persistence {
        ONCE,
        WITHIN_PATIENCE,
        ENDLESS
    }

    /** Asks once, and fails with a {@link TimeoutException} if nobody answers. */
    private interface Attempt<T> {
        CompletionStage<T> make(Gateways gateways, int way);
    }

    /** One question until its answer. */
    private final class Question<T> {
        final Attempt<T> attempt;
        final Persistence persistence;
        final long since = AwakeClock.nanoTime();
        final CompletableFuture<T> answer = new CompletableFuture<>();
        final AtomicInteger tries = new AtomicInteger();

        Question(Attempt<T> attempt, Persistence persistence) {
            this.attempt = attempt;
            this.persistence = persistence;
        }

        /** Whether nobody waits for another try, nor has any answered. */
        boolean isLast(int number) {
            return !answer.isDone() && tries.get() == number;
        }

        boolean hasTime() {
            return persistence == Persistence.ENDLESS
                    || (persistence == Persistence.WITHIN_PATIENCE && !AwakeClock.isOver(patience, since));
        }
    }

    private final Duration patience;
    private final Optional<Supplier<Pass>> pass;
    private final Set<Question<?>> pending = ConcurrentHashMap.newKeySet();
    private final Map<Pass, GatewayClient> delegates = new ConcurrentHashMap<>();
    private volatile Gateways gateways;
    private volatile @Nullable String ended;
    private volatile @Nullable ClusterUnavailableException refusal;
    private @Nullable CoordinationClient coordination;

    /**
     * A client of these gateways.
     *
     * @param patience how long questions are asked again before {@link ClusterUnavailableException}
     */
    GatewayClient(ActorSystem<?> system, List<ActorRef<GatewayCommand>> gateways, Duration patience) {
        this(system, gateways, patience, Optional.empty());
    }

    /** As above, for a client that proves its name. */
    GatewayClient(
            ActorSystem<?> system,
            List<ActorRef<GatewayCommand>> gateways,
            Duration patience,
            Optional<Supplier<Pass>> pass) {
        this.patience = patience;
        this.pass = pass;
        this.gateways = new Gateways(system, gateways, this::refuse);
        askAgainAfter(system);
    }

    /** Goes on by another actor system. */
    void moveTo(ActorSystem<?> system, List<ActorRef<GatewayCommand>> others) {
        gateways = new Gateways(system, others, this::refuse);
        askAgainAfter(system);
        delegates.values().forEach(each -> each.moveTo(system, gateways.guarded()));
    }

    /** A client with another pass, which moves and ends with this one. */
    GatewayClient onBehalfOf(Pass other) {
        return delegates.computeIfAbsent(
                other, any -> new GatewayClient(system(), gateways.guarded(), patience, Optional.of(() -> other)));
    }

    /** Nobody else would say that what a system was asked is lost with it. */
    private void askAgainAfter(ActorSystem<?> system) {
        system.getWhenTerminated().thenRun(() -> pending.forEach(this::tryOnce));
    }

    /** There will be no other actor system after the present one. */
    void endWithSystem() {
        system().getWhenTerminated().thenRun(() -> end("the actor system of this session has ended"));
    }

    ActorSystem<?> system() {
        return gateways.system();
    }

    /** Those that this client was given, or those of its own node's cluster. */
    List<Address> coordinators() {
        return gateways.coordinators();
    }

    /** For whoever has asked them for so long by another way. */
    ClusterUnavailableException unavailable(Duration waited) {
        ClusterUnavailableException refused = refusal;
        return refused != null
                ? refused
                : new ClusterUnavailableException(Objects.requireNonNullElseGet(ended, () -> silence(waited)));
    }

    private String silence(Duration waited) {
        return "no coordinator answered within " + waited.toSeconds() + " s at " + gateways.describe()
                + "? Start one with: akkord node --role coordinator, or set akkord.host to another address";
    }

    /**
     * Sends without waiting for an answer.
     *
     * @return to be called if there is none: what comes next then goes another way
     */
    Runnable tell(String graph, GraphCommand command) {
        return tell(new GatewayCommand.ToGraph(graph, command));
    }

    Runnable tell(GatewayCommand command) {
        Gateways present = gateways;
        int way = present.way();
        present.tell(way, signed(command));
        return () -> present.avoid(way);
    }

    /** As it is now: its file may be renewed. */
    Optional<Pass> pass() {
        return pass.map(Supplier::get);
    }

    private GatewayCommand signed(GatewayCommand command) {
        return pass().<GatewayCommand>map(own -> new GatewayCommand.Signed(own, command))
                .orElse(command);
    }

    /** That of the session; made when it is first wanted. */
    synchronized CoordinationClient coordination() {
        if (coordination == null) {
            coordination = GatewayChannel.client(this);
        }
        if (ended != null) {
            endCoordination(String.valueOf(ended));
        }
        return coordination;
    }

    private synchronized void endCoordination(String why) {
        if (coordination != null) {
            coordination.close(why);
        }
    }

    /** Runs something a little later, when there may be another actor system. */
    static void later(Runnable again) {
        LATER.execute(again);
    }

    CompletionStage<ClientReply> ask(String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        return askGateway(client -> new GatewayCommand.ToGraph(graph, question.apply(client)), TRY);
    }

    /** As {@link #ask}, for answers that take longer to find. */
    CompletionStage<ClientReply> ask(
            String graph, Function<Recipient<ClientReply>, GraphCommand> question, Duration tryTime) {
        return askGateway(client -> new GatewayCommand.ToGraph(graph, question.apply(client)), tryTime);
    }

    /** As {@link #ask}, for answers that come when something has happened: waits for ever, asking again now and then. */
    CompletionStage<ClientReply> await(String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        return toGateway(
                client -> new GatewayCommand.ToGraph(graph, question.apply(client)), LONG_TRY, Persistence.ENDLESS);
    }

    /** As {@link #await}, but fails if nothing has happened after one long try. */
    CompletionStage<ClientReply> awaitOnce(String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        return toGateway(
                client -> new GatewayCommand.ToGraph(graph, question.apply(client)), LONG_TRY, Persistence.ONCE);
    }

    CompletionStage<ClientReply> askGateway(
            Function<Recipient<ClientReply>, GatewayCommand> question, Duration tryTime) {
        return toGateway(question, tryTime, Persistence.WITHIN_PATIENCE);
    }

    /** Repeats a question that does not go through a gateway, while it fails with a {@link TimeoutException}. */
    <T> CompletionStage<T> repeat(Supplier<CompletionStage<T>> question) {
        return start(new Question<T>((present, way) -> question.get(), Persistence.WITHIN_PATIENCE));
    }

    private CompletionStage<ClientReply> toGateway(
            Function<Recipient<ClientReply>, GatewayCommand> text, Duration tryTime, Persistence persistence) {
        CommitBarrier.await();
        return start(
                new Question<>((present, way) -> present.ask(way, text.andThen(this::signed), tryTime), persistence));
    }

    private <T> CompletionStage<T> start(Question<T> question) {

        pending.add(question);
        CompletionStage<T> answer = question.answer.whenComplete((reply, error) -> pending.remove(question));
        if (ended == null) {
            tryOnce(question);
        } else {
            fail(question, String.valueOf(ended));
        }
        return answer;
    }

    private <T> void tryOnce(Question<T> question) {
        Gateways present = gateways;
        int way = present.way();
        int number = question.tries.incrementAndGet();
        try {
            question.attempt.make(present, way).whenComplete((reply, error) -> {
                if (reply != null) {
                    question.answer.complete(reply);
                } else {
                    unanswered(question, number, Results.causeOf(error), () -> present.avoid(way));
                }
            });
        } catch (IllegalStateException e) {
            // The actor system has ended.
            unanswered(question, number, new TimeoutException(), () -> {});
        } catch (RuntimeException e) {
            fail(question, e.toString());
        }
    }

    private void unanswered(Question<?> question, int number, Throwable error, Runnable avoid) {
        if (!(error instanceof TimeoutException)) {
            fail(question, String.valueOf(error));
        } else if (!question.hasTime()) {
            fail(question, silence(patience));
        } else if (question.isLast(number)) {
            avoid.run();
            LATER.execute(() -> {
                if (question.isLast(number)) {
                    tryOnce(question);
                }
            });
        }
    }

    private void fail(Question<?> question, String why) {
        ClusterUnavailableException refused = refusal;
        question.answer.completeExceptionally(refused != null ? refused : new ClusterUnavailableException(why));
    }

    private void end(String why) {
        if (ended == null) {
            ended = why + "; an unfinished named graph is kept: on a cluster it continues to run and you can attach to"
                    + " it, and in a local session it resumes when you submit it again";
        }
        pending.forEach(question -> fail(question, String.valueOf(ended)));
        endCoordination(why);
        delegates.values().forEach(each -> each.end(why));
    }

    /** Nothing is to be asked here, as the cluster runs another version. */
    private void refuse(ClusterUnavailableException why) {
        refusal = why;
        end(String.valueOf(why.getMessage()));
    }

    /** Whether nothing can be asked any more. */
    boolean isClosed() {
        return ended != null;
    }

    @Override
    public void close() {
        end("the session is closed");
    }

    KnownVersion version() {
        return version;
    }
}
