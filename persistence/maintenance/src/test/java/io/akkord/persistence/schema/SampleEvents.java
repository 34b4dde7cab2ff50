package io.akkord.persistence.schema;

import io.akkord.api.Durability;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Ordering;
import io.akkord.api.Schedule;
import io.akkord.api.ShardingStrategy;
import io.akkord.core.await.DropCause;
import io.akkord.core.await.Given;
import io.akkord.core.catalogue.CatalogueEvent;
import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.CoordinationEvent;
import io.akkord.core.coordination.Need;
import io.akkord.core.graph.CallId;
import io.akkord.core.graph.growth.Decided;
import io.akkord.core.message.Completions;
import io.akkord.core.message.Failure;
import io.akkord.core.supervisor.event.GraphEvent;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** One event of each type, with values at the edges. The golden files hold these: never change one, add another. */
public final class SampleEvents {

    private SampleEvents() {}

    public static List<GraphEvent> graph() {
        return List.of(
                new GraphEvent.EpochStarted(3, "akka://akkord@127.0.0.1:25520", 1_767_225_600_123L),
                new GraphEvent.GraphPart(0, 7, new byte[] {0, -1, 127, -128}),
                new GraphEvent.GraphSubmitted(8, -2L, options(1, 0), true, 1_767_225_600_456L, 0),
                new GraphEvent.GraphExtended(Long.MAX_VALUE, 1, Long.MIN_VALUE),
                new GraphEvent.GraphSealed(12),
                new GraphEvent.WorkerSeen(1, "w-1f", "akka://akkord@127.0.0.2:25520"),
                new GraphEvent.WorkerAdopted(
                        1,
                        "akka://akkord@127.0.0.2:25521",
                        List.of("gpu-node", "worker"),
                        8,
                        new TreeMap<>(Map.of("gpu", 2, "licence", 1)),
                        3L << 30),
                new GraphEvent.TasksDispatched(
                        new int[] {0, 1, 500_000},
                        new int[] {0, 1, 0},
                        new int[] {1, 1, 4},
                        new byte[] {0, 1, 2},
                        new int[] {-5, 0, 77},
                        new int[] {Integer.MAX_VALUE, Integer.MIN_VALUE, 78}),
                new GraphEvent.TasksCompleted(new int[] {0, 1, 0}, completions()),
                new GraphEvent.ResultsRecomputed(new int[] {1, 1, 2}, completions()),
                new GraphEvent.TaskFailed(9, 2, 1, 3, failure()),
                new GraphEvent.WorkerLost(1, new int[] {3, 4}, new byte[] {1, 0}),
                new GraphEvent.ExecutingDied(
                        1, new int[] {3, 700_000}, new int[] {1, 4}, "killed, halted or crashed", 1_767_225_600_998L),
                new GraphEvent.TimelineEntered(-7, 11, 700_000, 1L << 40, true, "the journal has lost event 8"),
                new GraphEvent.EffectsRecalled(new int[] {41, 700_000}),
                new GraphEvent.TasksRetracted(2, new int[] {40, 41, 700_000}),
                new GraphEvent.ResultsMissing(0, new int[] {2, 9, 11}, new int[] {}),
                new GraphEvent.ResultsAdopted(2, new int[] {5}, new long[] {1L << 40}),
                new GraphEvent.CodeAccepted(
                        new int[] {0, 7}, new long[] {Long.MIN_VALUE, 1}, "ada@büro", 1_767_225_600_999L),
                new GraphEvent.TasksCalled(new CallId(7, Long.MIN_VALUE, -3, 2), new byte[] {4, 0, -1}),
                new GraphEvent.EventsLost(8, 1_000_000_000_010L, 1_767_225_600_998L),
                new GraphEvent.GraphCancelled("the client's lease ran out", 1_767_225_601_000L),
                new GraphEvent.GraphCompleted(GraphStatus.State.COMPLETED, "", 1_767_225_602_000L),
                new GraphEvent.WorkerLeaving(3),
                new GraphEvent.TaskCancelled(7, new int[] {-2, 5, 9}),
                new GraphEvent.TasksRevived(new int[] {-2, 5, 7}),
                new GraphEvent.TimersSet(new int[] {0, 9}, new long[] {1_767_225_600_000L, -1}),
                new GraphEvent.SignalReceived(
                        Long.MIN_VALUE, "approved", Given.of(new byte[] {1, -1}), 1_767_225_600_789L),
                new GraphEvent.SignalTaken(9),
                new GraphEvent.TypedSignalReceived(
                        new GraphEvent.SignalReceived(
                                -5, "paid", Given.inStore(Given.FIRST_STORED, 3), 1_767_225_600_788L),
                        List.of("java.lang.Long", "java.lang.Number")),
                new GraphEvent.SignalReturned(9),
                new GraphEvent.ChoiceMade(new Decided(-3, Decided.FAILED, new byte[] {1, -1})),
                new GraphEvent.TasksSkipped(new int[] {-2, 7}),
                new GraphEvent.CleanUpsRequested(new int[] {-4, 8}),
                new GraphEvent.CallInterrupted(6),
                new GraphEvent.CodeReplaced("9f86d081", "ada@büro", 1_767_225_600_995L),
                new GraphEvent.CancelRequested("zu spät", 1_767_225_600_993L),
                new GraphEvent.GraphResumed("ada@büro", 1_767_225_600_994L),
                new GraphEvent.GraphPaused("ada@büro", "outage", 1_767_225_600_996L),
                new GraphEvent.GraphUnpaused("ada@büro", 1_767_225_600_997L),
                new GraphEvent.SharingSet("reports", -7, 3, "ada@büro", 1_767_225_600_997L),
                new GraphEvent.RetriesExpedited("ada@büro", 1_767_225_600_998L),
                new GraphEvent.ValueExposed("state", new byte[] {10, 0}),
                new GraphEvent.RunBegan(812, 3, 1_767_225_600_999L),
                new GraphEvent.RunInherited(new byte[] {2, 0}, true),
                new GraphEvent.RunRequested("item", new byte[] {3, 0}),
                new GraphEvent.CallLimited(3, 1_767_225_615_000L),
                new GraphEvent.CallSuspended(3, true),
                new GraphEvent.CallAbandoned(4, "ada@büro", 1_767_225_600_991L),
                new GraphEvent.WorkflowReset(6, -7, "ada@büro", 1_767_225_600_992L),
                new GraphEvent.CallEquated(5, Long.MIN_VALUE + 1, "ada@büro", 1_767_225_600_992L),
                new GraphEvent.RetryScheduled(9, 2, 1, 3, failure(), 1_767_312_000_000L),
                new GraphEvent.GraphPassivated(Long.MAX_VALUE, "task a waits"),
                new GraphEvent.ResultTaken(4, Given.inStore(Given.FIRST_STORED + 1, -7)),
                new GraphEvent.ScheduleSet(
                        Schedule.every("0 3 * * MON").in(ZoneId.of("Europe/Berlin")),
                        new byte[] {6, 0},
                        1_767_225_600_790L),
                new GraphEvent.RunDue(1_767_578_400_000L),
                new GraphEvent.RunSubmitted("the disk is full"),
                new GraphEvent.SchedulePoliciesSet(Schedule.Overlap.BUFFER_ONE, 604_800_000L),
                new GraphEvent.RunsQueued(
                        new long[] {1_767_578_400_000L, 1_767_664_800_000L}, true, 1_767_664_800_123L),
                new GraphEvent.RunsRequested(-7, new long[] {1_767_664_800_456L}, "ada@büro", 1_767_664_800_456L),
                new GraphEvent.RunStarted(1_767_578_400_000L, 1_767_664_800_789L),
                new GraphEvent.RunsDropped(DropCause.MISSED, 8, 1_766_887_200_000L, 1_767_492_000_000L),
                new GraphEvent.ScheduleRewound(1_767_225_600_999L),
                new GraphEvent.ResultsCarried(
                        1_000_000_000_001L,
                        900_000_000_000L,
                        1,
                        new GraphEvent.Carried(new int[] {2, 700_000}, new int[] {3, 0}, new byte[] {0, -1, 127}, true),
                        1_767_225_600_997L),
                new GraphEvent.GraphRestated(1_000_000_000_002L, 2, new byte[] {5, 0, -1}, true),
                new GraphEvent.GraphPruned(1_000_000_000_017L, 5, 1_767_312_002_000L));
    }

    public static List<CatalogueEvent> catalogue() {
        return List.of(
                new CatalogueEvent.GraphOpened("nightly-2026.01", 1_767_225_600_000L),
                new CatalogueEvent.GraphClosed("nightly-2026.01", "FAILED", 1_767_225_700_000L),
                new CatalogueEvent.GraphForgotten("nightly-2026.01", 1_767_312_100_000L),
                new CatalogueEvent.GraphsCharged(List.of("a", "b"), List.of("ada", "bob"), new long[] {0, 1L << 33}),
                new CatalogueEvent.CatalogueStarted(4, "akka://akkord@127.0.0.1:25520", 1_767_225_600_123L),
                new CatalogueEvent.CatalogueIndexed(1_767_225_600_124L),
                new CatalogueEvent.CatalogueRestated(
                        1,
                        2,
                        4,
                        List.of("nightly-2026.02"),
                        new long[] {1_767_225_800_000L},
                        List.of("a", "nightly-2026.01"),
                        List.of("COMPLETED", "FAILED"),
                        new long[] {1_767_225_600_500L, 1_767_225_700_000L}));
    }

    /** One event of each type that has a second version. */
    public static List<GraphEvent> secondVersion() {
        return List.of(new GraphEvent.GraphSubmitted(8, -2L, options(7, 0), true, 1_767_225_600_456L, 0));
    }

    /** One event of each type that has a third version. */
    public static List<GraphEvent> thirdVersion() {
        return List.of(new GraphEvent.GraphSubmitted(8, -2L, options(7, 2.5), true, 1_767_225_600_456L, 0));
    }

    /** One event of each type that has a fourth version. */
    public static List<GraphEvent> fourthVersion() {
        return List.of(
                new GraphEvent.GraphSubmitted(8, -2L, options(7, 2.5), true, 1_767_225_600_456L, Long.MIN_VALUE));
    }

    private static GraphOptions options(int weight, double speculation) {
        return new GraphOptions(
                Optional.empty(),
                ShardingStrategy.ROUND_ROBIN,
                Ordering.FIFO,
                Durability.CHECKPOINTED,
                true,
                false,
                42,
                weight,
                speculation);
    }

    private static Completions completions() {
        return new Completions(
                new int[] {0, 1, 500_000},
                new int[] {1, 1, 4},
                new long[] {1_767_225_600_000_000L, 1_767_225_600_000_017L, 0},
                new int[] {12, 0, Integer.MAX_VALUE},
                new int[] {3, 900, 0},
                new long[] {3, 70_000, 2L << 33},
                new int[] {0xE3069283, 0, -1},
                new byte[] {Completions.INLINE, Completions.HELD, Completions.CHECKPOINT},
                new int[] {3, 0, 0},
                new byte[] {1, 2, 3});
    }

    private static Failure failure() {
        Failure cause = new Failure("java.io.IOException", "Gerät voll: \"/daten\"", List.of(), List.of());
        return new Failure(
                "java.lang.IllegalStateException", "", List.of("example.Ops|read|Ops.java|17"), List.of(cause));
    }

    static List<CoordinationEvent> coordination() {
        byte[] value = {1, 2};
        return List.of(
                new CoordinationEvent.CoordinationStarted(2, "node", 1000),
                new CoordinationEvent.CoordinationRestated(2, "node", 1001),
                new CoordinationEvent.LeaseBegun("w-1", 1002, 3),
                new CoordinationEvent.LeaseEnded("w-1"),
                new CoordinationEvent.AskAnswered(
                        "w-1",
                        4,
                        new Answer(5, Answer.Outcome.DONE, 1003, value),
                        List.of(new Need("rate PT1S x", 3, 1000))),
                new CoordinationEvent.AskForgotten("w-1", 6, 5),
                new CoordinationEvent.RateUsed("rate PT1S x", 77, 1000),
                new CoordinationEvent.VariableSet("variable v", value),
                new CoordinationEvent.ItemPut("queue q", value),
                new CoordinationEvent.ItemTaken("queue q"));
    }
}
