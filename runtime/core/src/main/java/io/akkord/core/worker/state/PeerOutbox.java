package io.akkord.core.worker.state;

import io.akkord.core.collection.ByteList;
import io.akkord.core.collection.IntList;
import io.akkord.core.collection.LongList;
import io.akkord.core.message.ToPeer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** What waits to be said to one other worker about one graph. */
public final class PeerOutbox {

    public final String workerId;
    /** Something was added since it was last drained. */
    boolean stirred;

    /** The number of the other worker in the last subscription. */
    private int holder;

    private IntList subscriptions = new IntList();
    private IntList pushed = new IntList();
    private IntList lengths = new IntList();
    private ByteList values = new ByteList();
    private IntList noticed = new IntList();
    private LongList sizes = new LongList();

    PeerOutbox(String workerId) {
        this.workerId = workerId;
    }

    public void subscribe(int task, int source) {
        holder = source;
        subscriptions.add(task);
    }

    public void push(int task, byte[] value) {
        pushed.add(task);
        lengths.add(value.length);
        values.addAll(value, 0, value.length);
    }

    public void notice(int task, long size) {
        noticed.add(task);
        sizes.add(size);
    }

    public List<ToPeer> drain(WorkerGraph graph) {
        List<ToPeer> messages = new ArrayList<>();
        if (!subscriptions.isEmpty()) {
            subscriptions.add(HolderStamp.of(graph, holder));
            messages.add(new ToPeer.Subscribe(
                    graph.id, Arrays.stream(subscriptions.drain()).distinct().toArray()));
        }
        if (!pushed.isEmpty()) {
            push(HolderStamp.of(graph, graph.number), new byte[0]);
            messages.add(new ToPeer.Push(graph.id, pushed.drain(), lengths.drain(), values.toArray()));
            values = new ByteList();
        }
        if (!noticed.isEmpty()) {
            notice(HolderStamp.of(graph, graph.number), 0);
            messages.add(new ToPeer.Notice(graph.id, noticed.drain(), sizes.toArray()));
            sizes = new LongList();
        }
        return messages;
    }
}
