package io.akkord.actors.link;

import io.akkord.api.Ordering;
import io.akkord.api.RetryPolicy;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.LambdaCandidate;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.TokenMarks;
import io.akkord.core.load.Footprint;
import io.akkord.core.load.Load;
import io.akkord.core.message.CallFailure;
import io.akkord.core.message.Completions;
import io.akkord.core.message.Deviation;
import io.akkord.core.message.EarlierCall;
import io.akkord.core.message.Failure;
import io.akkord.core.message.ReplayCheck;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** One sample of every message that travels on a link. */
public final class LinkMessages {

    private LinkMessages() {}

    private static int[] ints(int... values) {
        return values;
    }

    private static long[] longs(long... values) {
        return values;
    }

    private static byte[] bytes(int... values) {
        byte[] bytes = new byte[values.length];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = (byte) values[i];
        }
        return bytes;
    }

    public static List<ToWorker> toWorker() {
        TaskOptions options = TaskOptions.DEFAULT
                .withRetry(RetryPolicy.tries(3).on(IOException.class).except(FileNotFoundException.class))
                .withDeadline(Duration.ofMillis(1500))
                .withPriority(-4)
                .withResource("gpu", 2)
                .withCheckpoint()
                .withNode("host:1")
                .withExpectedRun(Duration.ofMillis(3))
                .withExpectedBytes(1L << 40)
                .asImpure();
        OperationSpec operation = new OperationSpec(
                        OperationSpec.Kind.CALL, "a.B", "c", "(J)J", 6, bytes(1, 2), -7L, true, ints(1, 2))
                .withProgram(new ProgramCode("ab", "", List.of(new ProgramCode.ClassVersion("a.B", -7))));
        return List.of(
                new ToWorker.OpenGraph(3, Ordering.FIFO, 5, true, 0, 0),
                new ToWorker.DefineOperations(4, List.of(operation, OperationSpec.GATHERING)),
                new ToWorker.DefineOptions(5, List.of(options, TaskOptions.DEFAULT)),
                new ToWorker.DefineWorkers(List.of(new WorkerAddress(1, "w-1", 9, "akka://a@h:1/w", "h", 2))),
                new ToWorker.Dispatch(
                        ints(7, 8),
                        ints(1, 2),
                        ints(0, 1),
                        ints(0, 0),
                        bytes(1, 2),
                        ints(100, 50),
                        ints(2, 0),
                        ints(3, 4),
                        ints(ToWorker.FROM_JOURNAL, ToWorker.FROM_CHECKPOINT),
                        ints(0, 3),
                        bytes(9, 8, 7),
                        ints(-1, 3)),
                new ToWorker.MoveInputs(ints(1, 5), ints(2, 2)),
                new ToWorker.SupplyInputs(ints(1, 2), ints(2, 1), bytes(1, 2, 3)),
                new ToWorker.Release(ints(Integer.MAX_VALUE, 0)),
                new ToWorker.Cancel(ints()),
                new ToWorker.Unwanted(7),
                new ToWorker.ReportRetries(),
                new ToWorker.OpenBranch(
                        new ToWorker.OpenGraph(3, Ordering.FIFO, 5, false, 9, 0), 11, TokenMarks.NONE.with(4, 11)),
                new ToWorker.RecordedDigests(ints(3, 9), ints(-5, 77)),
                new ToWorker.Yield(3, new int[] {7, 9}, true),
                new ToWorker.Retract(7),
                new ToWorker.HandBack(),
                new ToWorker.KeepResults(ints(3, 9), ints(1, 1)),
                new ToWorker.MayLeave(),
                new ToWorker.RemainingWork(1L << 40),
                new ToWorker.Recorded(ints(1, 2, 3)),
                new ToWorker.CloseGraph(),
                ToWorker.Answer.of(new CallId(7, Long.MIN_VALUE, -3, 2), CallFailure.refusal("taken")),
                new ToWorker.Recall(),
                new ToWorker.DefineExchange(7, new int[] {1, 2}, new int[] {0, ToWorker.FROM_CHECKPOINT}, ints(0)),
                new ToWorker.ForgetExchange(7),
                new ToWorker.FetchInputs(ints(1, 5), ints(2, 2)),
                new ToWorker.EarlierTries(
                        7,
                        2,
                        List.of(new EarlierCall(CallId.numbered(7, 1, 0), new byte[] {4}, new long[] {-3})),
                        ReplayCheck.ONCE));
    }

    public static List<ToSupervisor> toSupervisor() {
        Completions completions = new Completions(
                ints(1, 2),
                ints(1, 1),
                longs(1_700_000_000_000_000L, 1_700_000_000_000_001L),
                ints(5, Integer.MAX_VALUE),
                ints(0, 1),
                longs(8, Long.MAX_VALUE),
                ints(-1, 77),
                bytes(1, 0),
                ints(8, 0),
                bytes(1, 2, 3, 4, 5, 6, 7, 8));
        Failure failure = new Failure(
                "java.lang.Error", "message", List.of("A|m|A.java|3"), List.of(Failure.of("java.io.IOException", "")));
        return List.of(
                new ToSupervisor.Inventory(ints(1, 4), longs(10, 20), ints(5), ints(2)),
                new ToSupervisor.Completed(completions),
                new ToSupervisor.Failed(3, 2, 4, failure),
                new ToSupervisor.Executing(ints(2, 9), ints(1, 3), ints(150_000, Integer.MAX_VALUE), true),
                new ToSupervisor.InputsUnavailable(ints(1), ints(-2)),
                new ToSupervisor.Retracted(ints(6, 9), ints(1, 2)),
                new ToSupervisor.Kept(ints(6, 9), longs(1, 1L << 40)),
                new ToSupervisor.WantFromJournal(ints(6, 5)),
                new ToSupervisor.OperationsChanged(2, 5, ints(2, 4), longs(Long.MIN_VALUE, 77)),
                new ToSupervisor.Refused(ints(0, 8), ints(3, 1)),
                new ToSupervisor.Unreachable(List.of("w-1", "w-2")),
                new ToSupervisor.HeldBack(new int[] {4, 7}, new int[] {1, 2}),
                new ToSupervisor.Called(new CallId(7, Long.MIN_VALUE, -3, 2), 3, new byte[] {4, 0, -1}),
                new ToSupervisor.Submitted(new ToSupervisor.Called(new CallId(7, 1, 2, 0), 3, new byte[] {4})),
                new ToSupervisor.Withdrawn(new ToSupervisor.Called(new CallId(7, 1, 2, 0), 3, new byte[] {4})),
                new ToSupervisor.Limited(new ToSupervisor.Called(CallId.numbered(7, 3, 0), 3, new byte[] {4}), 15_000),
                new ToSupervisor.Diverged(
                        CallId.numbered(7, 3, 1),
                        3,
                        List.of(CallId.numbered(7, 1, 0)),
                        "returns",
                        0,
                        Deviation.RETURNS),
                new ToSupervisor.Exposed(7, 3, "state", new byte[] {10, 0}),
                new ToSupervisor.AwaitsStore("it is read-only"),
                new ToSupervisor.Backlog(
                        new int[] {7},
                        new int[] {1},
                        new int[] {4},
                        Load.NONE.plus(new Footprint(true, Map.of("gpu", 2)), 3),
                        64),
                new ToSupervisor.Yielded(3, new int[] {7}, new int[] {1}),
                new ToSupervisor.Candidates(2, List.of(new LambdaCandidate("Shop.java:12", 77))),
                new ToSupervisor.RetryWanted(
                        new ToSupervisor.Failed(7, 3, 1, Failure.of("java.io.IOException", "away"))));
    }

    public static List<ToPeer> toPeer() {
        return List.of(
                new ToPeer.Subscribe("g-1", ints(1, 2)),
                new ToPeer.Push("g-1", ints(1, 2), ints(1, 2), bytes(1, 2, 3)),
                new ToPeer.Notice("g-1", ints(4), longs(1L << 40)));
    }
}
