package io.akkord.core.worker;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Ordering;
import io.akkord.api.TaskOptions;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToWorker;
import io.akkord.core.message.WorkerAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two workers hear at different times that a graph begins anew, with replaced code or as a new graph of the same name. */
class OutdatedPeerTest {
    private final OneWorker holder = new OneWorker(1);
    private final OneWorker reader = new OneWorker(1);

    private static void open(OneWorker worker, int number, long life) {
        worker.received(new ToWorker.OpenGraph(number, Ordering.FIFO, 1, true, life, 0));
        worker.received(new ToWorker.DefineOptions(0, List.of(TaskOptions.DEFAULT)));
    }

    private void produce(int number, long life) {
        open(holder, number, life);
        holder.dispatch(0);
        holder.finish(0);
    }

    private void subscribe(int source, long life) {
        open(reader, source + 1, life);
        reader.received(new ToWorker.DefineWorkers(List.of(new WorkerAddress(source, "holder", 1, "", "", 1))));
        reader.dispatch(1, 0, (byte) 0, new int[] {0}, new int[] {source});
        deliver(reader, "reader", holder);
    }

    private static void deliver(OneWorker from, String name, OneWorker to) {
        from.said(ToPeer.class).forEach(message -> to.core.received(name, message));
        from.said.clear();
        to.flush();
    }

    @ParameterizedTest
    @CsvSource({"2, 5, true, true", "2, 5, true, false", "2, 5, false, true", "2, 5, false, false", "0, 6, true, true"})
    void aReaderTakesOnlyTheResultThatWasComputedAfterTheChange(
            int number, long life, boolean isSmall, boolean isUnderWay) {
        holder.smallResult = isSmall ? new byte[] {1} : null;
        List<Integer> taken = isSmall ? reader.stored : reader.fetched;
        produce(0, 5);
        if (isUnderWay) {
            subscribe(0, 5);
        }
        subscribe(number, life);
        deliver(holder, "holder", reader);
        assertThat(taken).isEmpty();

        produce(number, life);
        deliver(holder, "holder", reader);
        assertThat(taken).containsExactly(0);
    }

    @Test
    void aSubscriptionWaitsWhileItsHolderIsTwoReplacementsBehind() {
        subscribe(4, 5);
        produce(2, 5);
        assertThat(holder.said(ToPeer.class)).isEmpty();
        produce(4, 5);
        deliver(holder, "holder", reader);
        assertThat(reader.fetched).containsExactly(0);
    }
}
