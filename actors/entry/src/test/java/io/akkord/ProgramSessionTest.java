package io.akkord;

import static io.akkord.LedgerSteps.LEDGER;
import static io.akkord.LedgerSteps.step;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Durability;
import io.akkord.api.GraphHandle;
import io.akkord.api.GraphId;
import io.akkord.api.GraphOptions;
import io.akkord.api.Operation0;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import io.akkord.cluster.node.OwningSession;
import io.akkord.execution.call.WorkflowThreads;
import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.BrokenBarrierException;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

/** A workflow method uses the session of its program, or other threads. A failed try stands for a crash. */
class ProgramSessionTest extends OnOneSlot {

    private static volatile Session program;

    static class Account {
        long cents;

        long book(long amount) {
            return cents += amount;
        }
    }

    private static <T> T replayed(Session session, Operation0<T> method) {
        LedgerSteps.reset();
        program = new OwningSession(() -> session, () -> {});
        return session.compute(
                Task.call(method).impure().withRetry(RetryPolicy.tries(2).on(TimeoutException.class)));
    }

    private static <T> T failOnce(T value) throws TimeoutException {
        if (TRIES.incrementAndGet() == 1) {
            throw new TimeoutException("once");
        }
        return value;
    }

    @Test
    void aDepositIntoAnEntityIsNotRepeated() {
        everywhere(session -> assertThat(replayed(
                        session,
                        () -> failOnce(program.entity("account", Account::new).call(Account::book, 100L))))
                .isEqualTo(100));
    }

    @Test
    void anUnnamedSubmissionAndASignalAreNotRepeated() {
        everywhere(session -> {
            GraphId id = replayed(session, () -> {
                GraphHandle<String> mail = program.submit(
                        LedgerSteps.signal("a").flatMap(LedgerSteps::step).flatMap(sent -> LedgerSteps.signal("a")));
                program.signal(mail.id(), "a", "first");
                return failOnce(mail.id());
            });
            session.signal(id, "a", "second");

            assertThat(session.attach(id, String.class).await()).isEqualTo("second");
            assertThat(LEDGER).containsExactly("first");
        });
    }

    static byte[] upload(byte[] document) throws IOException {
        LedgerSteps.act("upload");
        return new byte[document.length];
    }

    @Test
    void argumentsAndResultsOfSixteenMegabytesAreRecorded() {
        everywhere(session -> {
            int length = replayed(session, () -> {
                byte[] document = new byte[16 << 20];
                new Random(1).nextBytes(document);
                return failOnce(program.compute(
                                Task.call(ProgramSessionTest::upload, document).effect())
                        .length);
            });

            assertThat(length).isEqualTo(16 << 20);
            assertThat(LEDGER).containsExactly("upload");
        });
    }

    @Test
    void whatCannotBeRecordedIsRefused() {
        List<Operation0<Object>> methods = List.of(
                () -> program.submit(step("a"), GraphOptions.DEFAULT.withDurability(Durability.NONE)),
                () -> program.open().submit(step("a")));
        everywhere(session -> methods.forEach(method -> {
            assertThatThrownBy(() -> replayed(session, method)).hasMessageContaining("cannot be recorded");
            assertThat(LEDGER).isEmpty();
        }));
    }

    static String onAnotherThread() {
        return CompletableFuture.supplyAsync(() -> program.compute(step("a")), task -> new Thread(task).start())
                .join();
    }

    static boolean extendingFromAnotherThread() {
        CompletableFuture.runAsync(() -> program.open().submit(step("a")), task -> new Thread(task).start())
                .join();
        return true;
    }

    static boolean signallingFromAnotherThread() {
        Session own = Session.current();
        CompletableFuture.runAsync(() -> own.signal("other", "a", "b"), task -> new Thread(task).start())
                .join();
        return true;
    }

    @Test
    void aCallFromAnotherThreadIsRefused() {
        assertThatThrownBy(() -> replayed(node.akkord(), ProgramSessionTest::onAnotherThread))
                .hasMessageContaining("from another thread");
        assertThatThrownBy(() -> replayed(node.akkord(), ProgramSessionTest::extendingFromAnotherThread))
                .hasMessageContaining("from another thread");
        assertThatThrownBy(() -> replayed(node.akkord(), ProgramSessionTest::signallingFromAnotherThread))
                .hasMessageContaining("only on the thread of its task");
        assertThat(LEDGER).isEmpty();
    }

    record Charge(String item) implements Callable<String> {
        @Override
        public String call() {
            return program.compute(step(item));
        }
    }

    @Workflow("test-own-pool")
    static String inOwnPool() throws InterruptedException, ExecutionException {
        ExecutorService pool = Executors.newSingleThreadExecutor();
        try {
            return pool.submit(new Charge("a")).get();
        } finally {
            pool.shutdown();
        }
    }

    @Test
    void aCallFromAThreadThatADeclaredWorkflowHasStartedIsRefusedWhateverCodeMakesIt() {
        assertThatThrownBy(() -> replayed(node.akkord(), ProgramSessionTest::inOwnPool))
                .hasMessageContaining("from another thread");
        assertThat(LEDGER).isEmpty();
    }

    private static final CyclicBarrier BOTH_THREADS = new CyclicBarrier(2);

    static void chargeInParallel(String item) {
        try {
            BOTH_THREADS.await(1, TimeUnit.MINUTES);
            if (ForkJoinTask.inForkJoinPool()) {
                program.compute(step(item));
            }
        } catch (InterruptedException | BrokenBarrierException | TimeoutException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aCallFromAParallelStreamIsRefused() {
        Operation0<Boolean> method = () -> {
            List.of("a", "b").parallelStream().forEach(ProgramSessionTest::chargeInParallel);
            return true;
        };

        assertThatThrownBy(() -> replayed(node.akkord(), method)).hasMessageContaining("from another thread");
        assertThat(LEDGER).isEmpty();
    }

    @Test
    void aParallelStreamOfTheProgramIsNotRefusedWhenItsThreadHasJustLeftAnInlineTask() {
        LedgerSteps.reset();
        program = node.akkord();
        // Another thread sees this if the task ends between finding its thread and reading its stack.
        WorkflowThreads.begin(false);
        try {
            List.of("a", "b").parallelStream().forEach(ProgramSessionTest::chargeInParallel);
        } finally {
            WorkflowThreads.end();
        }

        assertThat(LEDGER).isNotEmpty();
    }

    @Test
    void theThreadsOfTheProgramItselfAreNotRefusedWhileAWorkflowWaits() {
        LedgerSteps.reset();
        Session session = node.akkord();
        GraphHandle<String> waiting =
                session.submit(Task.call(() -> Session.current().compute(LedgerSteps.signal("go")))
                        .impure());
        Statuses.awaitMessage(waiting, "go");

        List.of("a", "b").parallelStream().forEach(item -> session.compute(step(item)));
        CompletableFuture.runAsync(() -> session.signal(waiting.id(), "go", "done"))
                .join();

        assertThat(waiting.await()).isEqualTo("done");
        assertThat(LEDGER).containsExactlyInAnyOrder("a", "b");
    }
}
