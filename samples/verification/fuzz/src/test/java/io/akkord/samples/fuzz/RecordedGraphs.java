package io.akkord.samples.fuzz;

import io.akkord.api.OpenGraph;
import io.akkord.api.Parts;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.execution.inline.ClusterListener;
import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.inline.InlineCodecs;
import io.akkord.execution.inline.InlineSession;
import io.akkord.execution.loop.EventLoop;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The snapshots and segments that graphs of many kinds have at each of their commits. */
final class RecordedGraphs implements ClusterListener {
    private final Set<ByteBuffer> snapshots = new LinkedHashSet<>();
    private final Set<ByteBuffer> segments = new LinkedHashSet<>();

    private RecordedGraphs() {}

    static RecordedGraphs run() {
        RecordedGraphs recorded = new RecordedGraphs();
        EventLoop loop = EventLoop.inVirtualTime(InlineCluster.VIRTUAL_START);
        try (InlineCluster cluster =
                        new InlineCluster(loop, RecordedGraphs.class.getClassLoader(), InlineCodecs.NONE, false);
                Session session = new InlineSession(cluster)) {
            cluster.listen(recorded);
            submitTo(session);
            cluster.advance(Duration.ofMinutes(3));
        }
        return recorded;
    }

    private static void submitTo(Session session) {
        Task<Integer> one = Task.call(Integer::parseInt, "1").withKey("one");
        session.submit("grows", one.flatMap(RecordedGraphs::next));
        session.submit("calls", Task.call(RecordedGraphs::workflow).impure());
        session.signal("calls", "go", true);
        session.submit("fails", Task.call(Integer::parseInt, "x").withRetry(RetryPolicy.tries(2)));
        session.submit("waits", Task.awaiting("never", Boolean.class, Duration.ofDays(1)));
        session.submit("parts", Task.part(one.map(RecordedGraphs::twice), 1));
        session.schedule("often", Schedule.every("* * * * *"), due -> due.map(String::valueOf));
        try (OpenGraph open = session.open()) {
            open.submit(one).await();
            open.submit(one.map(Integer::signum).effect()).await();
        }
    }

    private static Task<Integer> next(int number) {
        return Task.call(Integer::sum, number, 1);
    }

    private static Parts<Integer> twice(int number) {
        return Parts.of(List.of(number, number));
    }

    private static int workflow() {
        Session.current().compute(Task.awaiting("go", Boolean.class));
        return Session.current().compute(next(1).effect());
    }

    @Override
    public void afterCommit(Commit commit) {
        snapshots.add(ByteBuffer.wrap(commit.state().toSnapshot()));
        commit.state()
                .submission()
                .segments()
                .forEach(each -> segments.add(ByteBuffer.wrap(SegmentCodec.encode(each))));
    }

    List<byte[]> snapshots() {
        return snapshots.stream().map(ByteBuffer::array).toList();
    }

    List<byte[]> segments() {
        return segments.stream().map(ByteBuffer::array).toList();
    }
}
