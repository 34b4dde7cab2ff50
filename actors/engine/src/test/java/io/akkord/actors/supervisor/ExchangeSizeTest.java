package io.akkord.actors.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.actors.link.CborMessageCodec;
import io.akkord.api.GraphOptions;
import io.akkord.api.GraphStatus;
import io.akkord.api.Parts;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.compiler.GraphCompiler;
import io.akkord.core.liveness.WorkerInfo;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.supervisor.Decision;
import io.akkord.core.supervisor.GraphScheduler;
import io.akkord.core.supervisor.Instruction;
import io.akkord.core.supervisor.SchedulerSettings;
import io.akkord.core.supervisor.event.GraphEvent;
import io.akkord.core.supervisor.state.GraphState;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.operation.OperationEncoder;
import io.akkord.execution.value.ValueCodec;
import io.akkord.persistence.schema.GraphEventSchema;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The encoded bytes of an exchange that the scheduler runs on workers which complete every task at once. */
class ExchangeSizeTest {
    private static final CborMessageCodec<ToWorker> MESSAGES = new CborMessageCodec<>(ToWorker.class);
    private static final List<WorkerInfo> WORKERS = IntStream.range(0, 8)
            .mapToObj(each ->
                    new WorkerInfo("w" + each, each + 1, 1, "node", Set.of(), 4, Map.of(), 0, "path", "host", 1))
            .toList();

    record Bytes(long segment, long journal, long snapshot, long toWorkers) {}

    @Test
    void tenTimesTheWidthTakesAboutTenTimesTheBytes() {
        Bytes narrow = run(1_000);
        Bytes wide = run(10_000);

        assertThat(wide.segment()).isLessThan(12 * narrow.segment());
        assertThat(wide.journal()).isLessThan(12 * narrow.journal());
        assertThat(wide.snapshot()).isLessThan(12 * narrow.snapshot());
        assertThat(wide.toWorkers()).isLessThan(12 * narrow.toWorkers());
    }

    static Parts<Integer> split(int number) {
        return Parts.of(List.of(number));
    }

    private static byte[] segment(int width) {
        List<Task<Parts<Integer>>> producers = IntStream.range(0, width)
                .mapToObj(each -> Task.call(ExchangeSizeTest::split, each))
                .toList();
        ValueCodec codec = new ValueCodec(AllowList.everything(), ExchangeSizeTest.class.getClassLoader());
        GraphCompiler compiler = new GraphCompiler(new OperationEncoder(codec), GraphOptions.DEFAULT);
        return SegmentCodec.encode(compiler.extend(Map.of("all", Task.gather(Parts.exchange(producers, width)))));
    }

    private static Bytes run(int width) {
        byte[] segment = segment(width);
        GraphState state = new GraphState();
        GraphScheduler scheduler = new GraphScheduler(state, SchedulerSettings.USUAL);
        scheduler.start("here", 0, 0);
        scheduler.part(0, 0, segment);
        scheduler.submit(1, SegmentCodec.digest(segment), GraphOptions.DEFAULT, false, 0, 0);
        scheduler.workers(WORKERS);
        long journal = 0;
        long toWorkers = 0;
        for (int round = 0; round < width && !state.view().isEnded(); round++) {
            Decision decision = scheduler.decide(0, 0);
            for (GraphEvent event : decision.events()) {
                journal += GraphEventSchema.INSTANCE.encode(event).bytes().length;
            }
            for (Instruction instruction : decision.instructions()) {
                if (instruction instanceof Instruction.Send send) {
                    toWorkers += MESSAGES.encode(send.message()).length;
                    if (send.message() instanceof ToWorker.Dispatch dispatch) {
                        scheduler.received(send.worker(), completed(dispatch));
                    }
                }
            }
        }
        assertThat(state.view().outcome()).isEqualTo(GraphStatus.State.COMPLETED);
        return new Bytes(segment.length, journal, state.view().toSnapshot().length, toWorkers);
    }

    /** Each task has taken 10 ms, whatever the width. */
    private static ToSupervisor completed(ToWorker.Dispatch dispatch) {
        int count = dispatch.tasks().length;
        int[] zeros = new int[count];
        int[] micros = new int[count];
        Arrays.fill(micros, 10_000);
        byte[] places = new byte[count];
        Arrays.fill(places, Completions.CHECKPOINT);
        return new ToSupervisor.Completed(new Completions(
                dispatch.tasks(),
                dispatch.attempts(),
                new long[count],
                micros,
                zeros,
                new long[count],
                zeros,
                places,
                zeros,
                new byte[0]));
    }
}
