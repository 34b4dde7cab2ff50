package io.akkord.execution.client;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.Results;
import io.akkord.api.internal.memory.HeapReserve;
import io.akkord.core.access.Pass;
import io.akkord.core.outbox.OutboxDelivery;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.Recipient;
import io.akkord.execution.call.CommitBarrier;
import io.akkord.execution.coordination.CoordinationClient;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Asks the gateways of a cluster, one after the other if one does not answer. Every question is idempotent, so asking
 * again is safe. It outlives its actor system: what was not answered is asked by the next one. Whoever waits is told when the
 * session is closed. Safe for use by several threads.
 *
 * <p>The silence of the session's {@linkplain #hasOwnCoordinator own coordinator} means that it is busy. Questions to it
 * have no time limit, and are repeated more and more rarely, so that they do not add to its load.
 */
public abstract class GatewayClient implements AutoCloseable {

    /** How long one try may take. */
    private static final Duration TRY = Duration.ofSeconds(3);

    /** As {@link #TRY}, for answers that come when something has happened. */
    private static final Duration LONG_TRY = Duration.ofSeconds(10);

    /** How long a repeated try stays open for the answer of the session's own coordinator. */
    private static final Duration OPEN_TRY = Duration.ofMinutes(10);

    /** How often the pause between tries to the session's own coordinator is doubled. */
    private static final int MOST_DOUBLINGS = 3;

    /** How many times its patience a submission waits for a cluster that is alive. */
    private static final int BUSY_PATIENCES = 10;

    /** Before the next try: time for a coordinator that was knocked at, or for the next actor system. */
    private static final Duration BETWEEN_TRIES = Duration.ofMillis(300);

    /** How often a question is asked that nobody answers. */
    private enum Persistence {
        ONCE,
        WITHIN_PATIENCE,
        /** Beyond the patience, for as long as a coordinator shows that it is alive. */
        WHILE_ALIVE,
        ENDLESS
    }

    /** Asks once, and fails with a {@link TimeoutException} if nobody answers. */
    private interface Attempt<T> {
        CompletionStage<T> make(Gateways gateways, int way, Duration tryTime);
    }

    /** One question until its answer. */
    private final class Question<T> {
        final long order = asked.incrementAndGet();
        final Attempt<T> attempt;
        final Persistence persistence;
        final Duration tryTime;

        /** When it was first asked, or last asked of a running coordinator of the session's own. */
        volatile long since = runtime.nanos();

        final CompletableFuture<T> answer = new CompletableFuture<>();
        final AtomicInteger tries = new AtomicInteger();

        Question(Attempt<T> attempt, Persistence persistence, Duration tryTime) {
            this.attempt = attempt;
            this.tryTime = tryTime;
            this.persistence = persistence;
        }

        /** Whether nobody waits for another try, nor has any answered. */
        boolean isLast(int number) {
            return !answer.isDone() && tries.get() == number;
        }

        boolean hasTime() {
            return persistence == Persistence.ENDLESS
                    || (isLimited() && (hasOwnCoordinator() || !runtime.isOver(patience, since)))
                    || (meetsBusyCluster() && !runtime.isOver(patience.multipliedBy(BUSY_PATIENCES), since));
        }

        boolean isLimited() {
            return persistence == Persistence.WITHIN_PATIENCE || persistence == Persistence.WHILE_ALIVE;
        }

        boolean meetsBusyCluster() {
            return persistence == Persistence.WHILE_ALIVE && !runtime.isOver(patience, aliveNanos);
        }
    }

    private final AtomicLong asked = new AtomicLong();
    private final Duration patience;
    private final Optional<Supplier<Pass>> pass;
    private final Set<Question<?>> pending = ConcurrentHashMap.newKeySet();
    private final ClientRuntime runtime;
    private final AtomicBoolean isProbing = new AtomicBoolean();
    /** When a coordinator last answered anything. */
    private volatile long aliveNanos;

    private volatile boolean hasContact;

    private volatile @Nullable String ended;
    private volatile @Nullable ClusterUnavailableException refusal;
    private @Nullable CoordinationClient coordination;

    /**
     * @param patience how long questions are repeated before {@link ClusterUnavailableException}
     * @param pass proves the client's name
     */
    protected GatewayClient(ClientRuntime runtime, Duration patience, Optional<Supplier<Pass>> pass) {
        this.runtime = runtime;
        this.patience = patience;
        this.pass = pass;
        this.aliveNanos = runtime.nanos();
    }

    /** Returns another object after the transport has restarted. */
    protected abstract Gateways gateways();

    public abstract CoordinationClient newCoordinationClient();

    /** Whether the only coordinator belongs to the session's own program, and is running. */
    public boolean hasOwnCoordinator() {
        return false;
    }

    /** Whether the journal outlives the process, so that it may have an outbox. */
    protected boolean hasDurableJournal() {
        return false;
    }

    /** Repeats all open questions at once, because they are known to be lost. */
    public void askAgain() {
        openQuestions().forEach(this::tryOnce);
    }

    private List<Question<?>> openQuestions() {
        return pending.stream()
                .sorted(Comparator.comparingLong(question -> question.order))
                .toList();
    }

    /** The user gets a handle that refers to this very object. */
    protected void handedOut(GraphId graph) {}

    /** Whether no earlier graph can have had this name, so that the tokens of its effects need no random part. */
    protected boolean isFirstUseOf(GraphId name) {
        return false;
    }

    ClientRuntime runtime() {
        return runtime;
    }

    /** Wraps an answer for the user. */
    public <T> CompletionStage<T> forUser(CompletionStage<T> answer) {
        CompletionStage<T> future = new UserFuture<>(answer, runtime);
        runtime.settle();
        return future;
    }

    /** Waits for the last answer of a user's request. */
    <T> T finish(CompletionStage<T> answer) {
        try {
            return runtime.await(answer);
        } finally {
            runtime.settle();
        }
    }

    /** For whoever has asked them for so long by another way. */
    public ClusterUnavailableException unavailable(Duration waited) {
        ClusterUnavailableException refused = refusal;
        return refused != null
                ? refused
                : new ClusterUnavailableException(Objects.requireNonNullElseGet(ended, () -> silence(waited)));
    }

    private String silence(Duration waited) {
        return "no coordinator answered within " + waited.toSeconds() + " s at "
                + gateways().describe()
                + "? Start one with: akkord node --role coordinator, or set akkord.host to another address";
    }

    /**
     * Sends without waiting for an answer.
     *
     * @return to be called if there is none: what comes next then goes another way
     */
    public Runnable tell(String graph, GraphCommand command) {
        return tell(new GatewayCommand.ToGraph(graph, command));
    }

    public Runnable tell(GatewayCommand command) {
        Gateways present = gateways();
        int way = present.way();
        present.tell(way, signed(command));
        return () -> present.avoid(way);
    }

    /** As it is now: its file may be renewed. */
    public Optional<Pass> pass() {
        return pass.map(Supplier::get);
    }

    private GatewayCommand signed(GatewayCommand command) {
        return pass().<GatewayCommand>map(own -> new GatewayCommand.Signed(own, command))
                .orElse(command);
    }

    /** That of the session; made when it is first wanted. */
    public synchronized CoordinationClient coordination() {
        if (coordination == null) {
            coordination = newCoordinationClient();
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
    public void later(Runnable again) {
        runtime.after(BETWEEN_TRIES).execute(again);
    }

    public CompletionStage<ClientReply> ask(String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        return afterStart(graph, () -> ask(graph, question, TRY));
    }

    /** A graph whose start is committed must not be reported as unknown, so the question is repeated after its delivery. */
    private CompletionStage<ClientReply> afterStart(String graph, Supplier<CompletionStage<ClientReply>> question) {
        return question.get()
                .thenCompose(reply -> OutboxDelivery.mayPrecedeStart(reply)
                        ? new OutboxClient(this)
                                .awaitStart(graph)
                                .thenCompose(mayExist ->
                                        mayExist ? question.get() : CompletableFuture.completedFuture(reply))
                        : CompletableFuture.completedFuture(reply));
    }

    /** As {@link #ask}, but a cluster that is merely busy slows the caller down instead of failing it. */
    CompletionStage<ClientReply> submit(String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        return toGateway(
                client -> new GatewayCommand.ToGraph(graph, question.apply(client)), TRY, Persistence.WHILE_ALIVE);
    }

    /** As {@link #ask}, for answers that take longer to find. */
    public CompletionStage<ClientReply> ask(
            String graph, Function<Recipient<ClientReply>, GraphCommand> question, Duration tryTime) {
        return askGateway(client -> new GatewayCommand.ToGraph(graph, question.apply(client)), tryTime);
    }

    /** As {@link #ask}, for answers that come when something has happened: waits for ever, asking again now and then. */
    public CompletionStage<ClientReply> await(String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        return afterStart(
                graph,
                () -> toGateway(
                        client -> new GatewayCommand.ToGraph(graph, question.apply(client)),
                        LONG_TRY,
                        Persistence.ENDLESS));
    }

    /** As {@link #await}, but fails if nothing has happened after one long try. */
    CompletionStage<ClientReply> awaitOnce(String graph, Function<Recipient<ClientReply>, GraphCommand> question) {
        return toGateway(
                client -> new GatewayCommand.ToGraph(graph, question.apply(client)), LONG_TRY, Persistence.ONCE);
    }

    public CompletionStage<ClientReply> askGateway(
            Function<Recipient<ClientReply>, GatewayCommand> question, Duration tryTime) {
        return toGateway(question, tryTime, Persistence.WITHIN_PATIENCE);
    }

    /** Repeats a question that does not go through a gateway, while it fails with a {@link TimeoutException}. */
    <T> CompletionStage<T> repeat(Supplier<CompletionStage<T>> question) {
        return start(new Question<T>((present, way, limit) -> question.get(), Persistence.WITHIN_PATIENCE, TRY));
    }

    private CompletionStage<ClientReply> toGateway(
            Function<Recipient<ClientReply>, GatewayCommand> text, Duration tryTime, Persistence persistence) {
        CommitBarrier.await();
        return start(new Question<>(
                (present, way, limit) -> present.ask(way, text.andThen(this::signed), limit), persistence, tryTime));
    }

    private <T> CompletionStage<T> start(Question<T> question) {
        HeapReserve.awaitRoom();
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
        Gateways present = gateways();
        int way = present.way();
        int number = question.tries.incrementAndGet();
        boolean staysOpen = number > 1 && question.isLimited() && hasOwnCoordinator();
        if (staysOpen) {
            question.since = runtime.nanos();
            // The question may still have been lost, for example by a supervisor that has restarted.
            runtime.after(question.tryTime.multipliedBy(1L << Math.min(number - 2, MOST_DOUBLINGS)))
                    .execute(() -> tryAfter(question, number));
        } else if (number > 1 && question.persistence == Persistence.WHILE_ALIVE && !present.isAlone()) {
            // A busy coordinator answers late, and that answer must still count.
            staysOpen = true;
            probe(present);
            runtime.after(question.tryTime.multipliedBy(runtime.isOver(patience, question.since) ? 4 : 1))
                    .execute(() -> {
                        if (question.isLast(number)) {
                            unanswered(question, number, new TimeoutException(), () -> present.avoid(way));
                        }
                    });
        }
        try {
            question.attempt
                    .make(present, way, staysOpen ? OPEN_TRY : question.tryTime)
                    .whenComplete((reply, error) -> advance(question, () -> {
                        if (reply != null) {
                            aliveNanos = runtime.nanos();
                            hasContact = true;
                            question.answer.complete(reply);
                        } else {
                            unanswered(question, number, Results.causeOf(error), () -> present.avoid(way));
                        }
                    }));
        } catch (IllegalStateException e) {
            // The actor system has ended.
            unanswered(question, number, new TimeoutException(), () -> {});
        } catch (RuntimeException e) {
            fail(question, e.toString());
        }
    }

    private void probe(Gateways present) {
        if (isProbing.compareAndSet(false, true)) {
            CompletableFuture.completedStage(present)
                    .thenCompose(Gateways::probe)
                    .whenComplete((known, silence) -> {
                        if (silence == null) {
                            aliveNanos = runtime.nanos();
                        }
                        isProbing.set(false);
                    });
        }
    }

    private String overload() {
        return "the cluster is running, but has not confirmed the submission within "
                + patience.multipliedBy(BUSY_PATIENCES).toSeconds()
                + " s, so the graph may or may not start; its coordinators are overloaded or cannot write the journal, so check their logs";
    }

    private void unanswered(Question<?> question, int number, Throwable error, Runnable avoid) {
        if (!(error instanceof TimeoutException || error instanceof OutOfMemoryError)) {
            fail(question, String.valueOf(error));
        } else if (!question.hasTime()) {
            fail(question, question.meetsBusyCluster() ? overload() : silence(patience));
        } else if (question.isLast(number)) {
            avoid.run();
            later(() -> tryAfter(question, number));
        }
    }

    private void tryAfter(Question<?> question, int number) {
        if (question.isLast(number)) {
            advance(question, () -> tryOnce(question));
        }
    }

    /** Nobody sees what a callback throws, so its question would wait for ever. */
    private void advance(Question<?> question, Runnable step) {
        try {
            HeapReserve.retry(step);
        } catch (RuntimeException | LinkageError e) {
            fail(question, e.toString());
        }
    }

    private void fail(Question<?> question, String why) {
        ClusterUnavailableException refused = refusal;
        question.answer.completeExceptionally(refused != null ? refused : new ClusterUnavailableException(why));
    }

    public void end(String why) {
        if (ended == null) {
            ended = why + "; an unfinished named graph is kept: on a cluster it continues to run and you can attach to"
                    + " it, and in a local session it resumes when you submit it again";
        }
        openQuestions().forEach(question -> fail(question, String.valueOf(ended)));
        endCoordination(why);
    }

    /** Nothing is to be asked here, as the cluster runs another version. */
    protected void refuse(ClusterUnavailableException why) {
        refusal = why;
        end(String.valueOf(why.getMessage()));
    }

    /** Whether nothing can be asked any more. */
    public boolean isClosed() {
        return ended != null;
    }

    @Override
    public void close() {
        end("the session is closed");
    }

    /** Completes as soon as a coordinator has answered this client for the first time. */
    CompletionStage<?> contact() {
        return hasContact || gateways().isAlone()
                ? CompletableFuture.completedStage(true)
                : repeat(() -> gateways().probe());
    }
}
