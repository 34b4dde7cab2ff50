package io.akkord.array;

import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Task;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Arrays whose chunks stay on the workers while their graph is open. */
final class Persisted {

    private static final AtomicLong MADE = new AtomicLong();

    private Persisted() {}

    static Chunked of(Chunked array, OpenGraph graph) {
        String name = "persisted-" + MADE.incrementAndGet() + "/";
        List<Task<Block>> tasks = array.tasks();
        // A key keeps a chunk from being joined with what uses it.
        List<Task<Block>> chunks = IntStream.range(0, tasks.size())
                .mapToObj(chunk -> tasks.get(chunk).withKey(name + chunk))
                .toList();
        // Their sizes come to the client, they themselves do not.
        Results.await(graph.submit(Task.gather(
                        chunks.stream().map(chunk -> chunk.map(Block::size)).toList()))
                .result());
        return Create.fromTasks(array.chunks(), array.dtype(), chunks);
    }
}
