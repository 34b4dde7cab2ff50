package io.akkord.execution.inline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.AsCompleted;
import io.akkord.api.OpenGraph;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.TaskFuture;
import io.akkord.api.TaskStatus;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class AsCompletedTest {

    private record Promise(String key, CompletableFuture<Integer> made) implements TaskFuture<Integer> {

        static Promise of(int number) {
            return new Promise("promise-" + number, new CompletableFuture<>());
        }

        @Override
        public Task<Integer> task() {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Integer> result() {
            return made;
        }

        @Override
        public CompletionStage<TaskStatus> status() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean cancel() {
            throw new UnsupportedOperationException();
        }

        @Override
        public TaskFuture<Integer> retry() {
            throw new UnsupportedOperationException();
        }
    }

    @Test
    void whatIsDoneFirstComesFirstAlsoIfItFailed() {
        List<TaskFuture<Integer>> promises =
                IntStream.range(0, 3).<TaskFuture<Integer>>mapToObj(Promise::of).toList();
        Iterator<TaskFuture<Integer>> all = AsCompleted.of(promises).iterator();
        ((Promise) promises.get(2)).made().complete(2);
        assertThat(all.next()).isSameAs(promises.get(2));
        ((Promise) promises.get(0)).made().completeExceptionally(new IllegalStateException("broken"));
        assertThat(all.next()).isSameAs(promises.get(0));
        assertThat(all.hasNext()).isTrue();
        ((Promise) promises.get(1)).made().complete(1);
        assertThat(all.next()).isSameAs(promises.get(1));
        assertThat(all.hasNext()).isFalse();
        assertThatThrownBy(all::next).isInstanceOf(NoSuchElementException.class);
    }

    static List<Integer> links(int page) {
        return IntStream.of(2 * page, 2 * page + 1)
                .filter(next -> next < 200)
                .boxed()
                .toList();
    }

    @Test
    void moreMayBeAddedOnTheWay() {
        Collection<Integer> seen = new HashSet<>(Set.of(1));
        try (Session session = new InlineSession();
                OpenGraph graph = session.open()) {
            AsCompleted<List<Integer>> pages = AsCompleted.of(graph.map(AsCompletedTest::links, List.of(1)));
            for (TaskFuture<List<Integer>> page : pages) {
                page.await().stream()
                        .filter(seen::add)
                        .forEach(link -> pages.add(graph.submit(Task.call(AsCompletedTest::links, link))));
            }
        }
        assertThat(seen).hasSize(199);
    }
}
