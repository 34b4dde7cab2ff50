package io.akkord;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.GraphRejectedException;
import io.akkord.api.GraphStatus;
import io.akkord.api.OpenGraph;
import io.akkord.api.Operation0;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Bodies that run again. A failed try stands for a crash, and what differs between the tries stands for a deploy. */
class ReplayTest extends OnOneSlot {

    private static final List<Object> LEDGER = new CopyOnWriteArrayList<>();

    public static int charge(Object order) {
        LEDGER.add(order);
        return LEDGER.size();
    }

    private static Task<Integer> charging(Object order) {
        return Task.call(ReplayTest::charge, order).effect();
    }

    private static <T> T inside(Task<T> task) {
        return Session.current().compute(task);
    }

    private static boolean isFirstTry() {
        return TRIES.get() == 0;
    }

    private static void failOnce() {
        if (TRIES.incrementAndGet() == 1) {
            throw new IllegalStateException("once");
        }
    }

    private static <T> Task<T> replayed(Operation0<T> body) {
        return Task.call(body).impure().withRetry(RetryPolicy.tries(2));
    }

    @BeforeEach
    void clear() {
        LEDGER.clear();
        TRIES.set(0);
    }

    private static void inEach(Consumer<Session> check) {
        everywhere(session -> {
            LEDGER.clear();
            check.accept(session);
        });
    }

    @Test
    void optionsAndWhatTheyLetTheCompilerFuseAreNoPartOfACall() {
        Task<Integer> order = replayed(() -> {
            Task<Integer> price = Task.call(Math::incrementExact, 1);
            Task<Object> total = (isFirstTry() ? price : price.checkpointed())
                    .map(Math::negateExact)
                    .map(any -> (Object) any);
            int receipt =
                    inside(total.map(ReplayTest::charge).effect().withRetry(RetryPolicy.tries(isFirstTry() ? 3 : 5)));
            failOnce();
            return receipt;
        });
        inEach(session -> {
            assertThat(session.compute(order)).isEqualTo(1);
            assertThat(LEDGER).containsExactly(-2);
        });
    }

    @Test
    void timesAndRandomNumbersAreRecorded() {
        Task<List<Object>> order = replayed(() -> {
            Session own = Session.current();
            List<Object> drawn = List.of(
                    own.now(), own.randomUUID().toString(), own.newRandom().nextLong(), own.now());
            inside(charging(drawn));
            failOnce();
            return drawn;
        });
        inEach(session -> assertThat(List.of(session.compute(order))).isEqualTo(LEDGER));
    }

    public static int nested(int depth) {
        int receipt = inside(charging(Session.current().randomUUID().toString()));
        return depth == 0 ? receipt : inside(Task.call(ReplayTest::nested, depth - 1));
    }

    @Test
    void aBodyThatIsUnwoundDrawsTheSameValuesAgain() {
        assertThat(node.akkord().compute(Task.call(ReplayTest::nested, 9))).isEqualTo(10);
        assertThat(LEDGER).hasSize(10);
    }

    @Test
    void aTaskThatOnlyReadsTheClockRecordsNothing() {
        GraphHandle<Instant> graph =
                node.akkord().submit(Task.call(() -> Session.current().now()).impure());
        graph.await();
        assertThat(Results.await(graph.tasks())).hasSize(1);
    }

    public static Task<Integer> account(int balance) {
        return Task.awaiting("deposit", Integer.class)
                .flatMap(cents -> cents == 0 ? Task.literal(balance) : account(balance + cents));
    }

    @Test
    void equalSignalsAreTwoAndAReplaySendsNoneOfThemAgain() {
        Task<Boolean> transfer = replayed(() -> {
            Session.current().signal("account", "deposit", 100);
            Session.current().signal("account", "deposit", 100);
            failOnce();
            return true;
        });
        inEach(session -> {
            GraphHandle<Integer> account = session.submit("account", account(0));
            session.compute(transfer);
            session.signal("account", "deposit", 0);
            assertThat(account.await()).isEqualTo(200);
        });
    }

    @Test
    void aChildDoesNotRunAgainAfterItsNameWasFreed() {
        Task<Integer> parent = replayed(() -> {
            int receipt = Session.current().compute("child", charging("wages"));
            Session.current().delete(new GraphId("child"));
            failOnce();
            return receipt;
        });
        inEach(session -> {
            assertThat(session.compute(parent)).isEqualTo(1);
            assertThat(LEDGER).containsExactly("wages");
        });
    }

    @Test
    void aRefusalThatTheBodyHasCaughtComesAgain() {
        Task<Integer> order = replayed(() -> {
            try {
                Session.current().signal("late", "go", true);
                return 0;
            } catch (GraphNotFoundException unknown) {
                Session.current().submit("late", Task.awaiting("go", Boolean.class));
                int receipt = inside(charging("fee"));
                failOnce();
                return receipt;
            }
        });
        inEach(session -> assertThat(session.compute(order)).isEqualTo(1));
    }

    private static Task<Integer> diverging() {
        return replayed(() -> {
            int receipt = inside(charging(isFirstTry() ? "first" : "second"));
            failOnce();
            return receipt;
        });
    }

    private static GraphHandle<Integer> stopped(Task<Integer> body, String text) {
        GraphHandle<Integer> graph = node.akkord().submit(body);
        assertThat(Statuses.awaitMessage(graph, "has diverged")).contains(text);
        assertThat(LEDGER).containsExactly("first");
        return graph;
    }

    @Test
    void anOperatorDeclaresADivergingCallTheSame() {
        GraphHandle<Integer> graph = stopped(
                diverging(),
                "calls ReplayTest.charge where an earlier attempt called ReplayTest.charge with other arguments");
        Results.await(graph.resolveDivergence(GraphHandle.Resolution.SAME_CALL, "ada"));
        assertThat(graph.await()).isEqualTo(1);
        assertThat(LEDGER).containsExactly("first");
        assertThatThrownBy(() -> Results.await(graph.resolveDivergence(GraphHandle.Resolution.SAME_CALL, "ada")))
                .isInstanceOf(GraphRejectedException.class);
    }

    @Test
    void anOperatorAbandonsTheEarlierCall() {
        GraphHandle<Integer> graph = stopped(diverging(), "--abandon-call");
        Results.await(graph.resolveDivergence(GraphHandle.Resolution.ABANDON_CALL, "ada"));
        assertThat(graph.await()).isEqualTo(2);
        assertThat(LEDGER).containsExactly("first", "second");
    }

    @Test
    void aStepThatIsInsertedWithAnOperatorsConsentRepeatsNoOther() {
        GraphHandle<Integer> graph = node.akkord().submit(replayed(() -> {
            if (!isFirstTry()) {
                inside(charging("inserted"));
            }
            inside(charging("first"));
            int receipt = inside(charging("second"));
            failOnce();
            return receipt;
        }));
        Statuses.awaitMessage(graph, "has diverged");
        Results.await(graph.resolveDivergence(GraphHandle.Resolution.ABANDON_CALL, "ada"));
        assertThat(graph.await()).isEqualTo(2);
        assertThat(LEDGER).containsExactly("first", "second", "inserted");
    }

    /** An action that is interrupted in the first try, after its marker was recorded. */
    private static void scheduleReports() {
        Session.current().schedule("reports", Schedule.every("0 0 1 1 *"), time -> {
            failOnce();
            LEDGER.add("scheduled");
            return time;
        });
    }

    @Test
    void aStepThatIsInsertedBeforeAnInterruptedActionDoesNotStandForIt() {
        GraphHandle<Boolean> graph = node.akkord().submit(replayed(() -> {
            if (!isFirstTry()) {
                inside(charging("inserted"));
            }
            scheduleReports();
            Session.current().delete(new GraphId("reports"));
            return true;
        }));
        Statuses.awaitMessage(graph, "has diverged");
        Results.await(graph.resolveDivergence(GraphHandle.Resolution.ABANDON_CALL, "ada"));
        graph.await();
        assertThat(LEDGER).containsExactly("inserted", "scheduled");
    }

    @Test
    void anInterruptedActionThatTheNextTryHasCarriedOutIsNotRepeatedByTheThird() {
        Task<Boolean> body = Task.call(() -> {
                    scheduleReports();
                    Session.current().delete(new GraphId("reports"));
                    if (TRIES.incrementAndGet() == 3) {
                        throw new IllegalStateException("twice");
                    }
                    return true;
                })
                .impure()
                .withRetry(RetryPolicy.tries(3));
        inEach(session -> {
            session.compute(body);
            assertThat(LEDGER).containsExactly("scheduled");
        });
    }

    @Test
    void aReplayThatEndsWithoutAnEarlierEffectStopsEvenIfItNeverAsksForItsSession() {
        GraphHandle<Integer> graph = stopped(
                replayed(() -> {
                    int receipt = isFirstTry() ? inside(charging("first")) : 0;
                    failOnce();
                    return receipt;
                }),
                "it returns where");
        assertThatThrownBy(() -> Results.await(graph.resolveDivergence(GraphHandle.Resolution.SAME_CALL, "ada")))
                .hasMessageContaining("makes no call");
        Results.await(graph.resolveDivergence(GraphHandle.Resolution.ABANDON_CALL, "ada"));
        assertThat(graph.await()).isZero();
    }

    @Test
    void aReplayThatThrowsBeforeAnEarlierEffectWaitsInsteadOfFailing() {
        GraphHandle<Integer> graph = stopped(
                replayed(() -> {
                    int receipt = inside(charging(List.of("first").get(TRIES.get())));
                    failOnce();
                    return receipt;
                }),
                "IndexOutOfBoundsException");
        assertThat(Results.await(graph.cancel("enough")).state()).isEqualTo(GraphStatus.State.CANCELLED);
    }

    @Test
    void anEffectThatASubWorkflowHasGrownBindsItsCall() {
        GraphHandle<Integer> graph = stopped(
                replayed(() -> {
                    int receipt = inside(Task.literal(isFirstTry() ? "first" : "second")
                            .flatMap(order -> Task.call(() -> inside(charging(order)))));
                    failOnce();
                    return receipt;
                }),
                "may have had an effect");
        Results.await(graph.cancel("enough"));
    }

    @Test
    void inlineADivergingReplayFailsBeforeTheNewEffect() {
        assertThatThrownBy(() -> Akkord.inline().compute(diverging())).hasMessageContaining("has diverged");
        assertThat(LEDGER).containsExactly("first");
    }

    @Test
    void aBodyWithoutBindingCallsMayDifferAndItsOldWaitTakesNoSignal() {
        Task<String> order = replayed(() -> {
            Session own = Session.current();
            inside(Task.call(Math::incrementExact, TRIES.get()));
            GraphHandle<String> mail =
                    own.submit(Task.awaiting("mail", String.class).withKey("wait " + TRIES.get()));
            failOnce();
            own.signal(mail.id(), "mail", "letter");
            return mail.await();
        });
        assertThat(node.akkord().compute(order)).isEqualTo("letter");
    }

    @Test
    void aCallThatWasSuspendedForAnInsertedStepGoesOn() {
        Task<String> order = replayed(() -> {
            Session own = Session.current();
            if (!isFirstTry()) {
                inside(Task.call(Math::incrementExact, 1));
            }
            GraphHandle<String> mail = own.submit(
                    Task.awaiting("mail", String.class).map(String::strip).withKey("mail"));
            failOnce();
            own.signal(mail.id(), "mail", " letter ");
            return mail.await();
        });
        assertThat(node.akkord().compute(order)).isEqualTo("letter");
    }

    private static Task<Integer> line(String item) {
        return Task.literal(item).flatMap(each -> Task.literal(each).flatMap(ReplayTest::charging));
    }

    @Test
    void mergedTasksThatTurnOutToHaveEffectsFailBeforeTheEffect() {
        Supplier<Task<Integer>> byStep =
                () -> Task.call(() -> inside(charging("tea"))).mergeable();
        inEach(session -> {
            assertThatThrownBy(() -> session.compute(
                            List.of(line("tea").mergeable(), line("tea").mergeable())))
                    .hasMessageContaining("mergeable()");
            assertThatThrownBy(() -> session.compute(List.of(byStep.get(), byStep.get())))
                    .hasMessageContaining("mergeable()");
            assertThat(LEDGER).isEmpty();
        });
    }

    @Test
    void oneTaskObjectHasOneEffectAndImpureOnesHaveTheirOwn() {
        Task<Integer> shared = line("cake");
        inEach(session -> {
            session.compute(
                    List.of(shared, shared, line("tea").impure(), line("tea").impure()));
            assertThat(LEDGER).containsExactlyInAnyOrder("cake", "tea", "tea");
        });
    }

    @Test
    void aFutureThatIsMergedWithOneThatHadAnEffectIsRefused() {
        OpenGraph graph = node.akkord().open();
        graph.submit(line("tea").mergeable()).await();

        assertThatThrownBy(() -> graph.submit(line("tea").mergeable()).await()).hasMessageContaining("mergeable()");
        assertThat(LEDGER).containsExactly("tea");
    }
}
