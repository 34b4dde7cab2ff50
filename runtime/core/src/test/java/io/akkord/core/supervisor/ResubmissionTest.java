package io.akkord.core.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.GraphOptions;
import io.akkord.api.TaskOptions;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.SegmentCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResubmissionTest {

    private static final int[] NONE = {};

    private final SchedulerBench bench = new SchedulerBench();

    private static List<byte[]> parts(TaskOptions options) {
        GraphSegment segment = SchedulerBench.segment(0, new int[][] {NONE, {0}, {1}}, new int[] {2}, options);
        byte[] bytes = SegmentCodec.encode(segment);
        return SegmentCodec.parts(bytes, bytes.length / 3 + 1);
    }

    /** Sends as a client does, from the part that is wanted; gives up after a while. */
    private SubmissionReply submit(List<byte[]> parts) {
        long digest = SegmentCodec.digest(SegmentCodec.join(parts));
        SubmissionReply reception = new SubmissionReply.Wanted(0);
        for (int tries = 0; tries < 5 && reception instanceof SubmissionReply.Wanted wanted; tries++) {
            for (int part = wanted.part(); part < parts.size(); part++) {
                bench.scheduler.part(0, part, parts.get(part));
            }
            reception = bench.scheduler.submit(parts.size(), digest, GraphOptions.DEFAULT, false, 0, 0);
            bench.decide();
        }
        return reception;
    }

    @Test
    void aGraphInSeveralPartsIsComparedAsAWhole() {
        List<byte[]> first = parts(TaskOptions.DEFAULT);
        assertThat(submit(first)).isEqualTo(SubmissionReply.TAKEN);
        int recorded = bench.journal.size();

        assertThat(submit(first)).isEqualTo(SubmissionReply.TAKEN);
        assertThat(submit(parts(TaskOptions.DEFAULT.withPriority(1))))
                .isInstanceOfSatisfying(
                        SubmissionReply.Refused.class,
                        refused -> assertThat(refused.why()).contains("has different options"));
        assertThat(submit(first)).isEqualTo(SubmissionReply.TAKEN);
        assertThat(bench.journal).as("nothing of this is recorded").hasSize(recorded);
    }

    @Test
    void whatWasSentOnlyInPartIsWantedWhole() {
        submit(parts(TaskOptions.DEFAULT));
        List<byte[]> other = parts(TaskOptions.DEFAULT.withPriority(1));
        long digest = SegmentCodec.digest(SegmentCodec.join(other));
        bench.scheduler.part(0, other.size() - 1, other.get(other.size() - 1));
        assertThat(bench.scheduler.submit(other.size(), digest, GraphOptions.DEFAULT, false, 0, 0))
                .isEqualTo(new SubmissionReply.Wanted(0));
        assertThat(bench.scheduler.part(0, 0, other.get(0))).isEqualTo(1);
    }

    @Test
    void anExtensionThatIsThereIsComparedToo() {
        bench.submit(TaskOptions.DEFAULT, GraphOptions.DEFAULT, true, new int[] {0}, NONE);
        assertThat(bench.extend(1, 1, new int[] {1}, new int[] {0})).isEmpty();
        assertThat(bench.extend(1, 1, new int[] {1}, new int[] {0})).isEmpty();
        assertThat(bench.extend(1, 1, new int[] {1}, NONE).orElseThrow()).contains("reads the results of other tasks");
        assertThat(bench.extend(2, 2, new int[] {2}, new int[] {0})).isEmpty();
    }
}
