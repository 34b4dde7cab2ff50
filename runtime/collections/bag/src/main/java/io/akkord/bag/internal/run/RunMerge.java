package io.akkord.bag.internal.run;

import io.akkord.api.Blob;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.bag.internal.flow.StageScope;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Merges sorted runs by a heap. Of equal entries those of the earlier run come first, so the order does not depend on what spilled. */
public final class RunMerge extends Feed<RunEntry> {
    /**
     * Runs that need more buffer than this are merged in several passes. It also bounds the open files to 64, because a run that fits
     * into its buffer keeps none open.
     */
    private static final int MOST_BUFFER_BYTES = 64 * RunWriter.BUFFER_BYTES;

    private record Head(Feed<RunEntry> entries, int run) {}

    private final PriorityQueue<Head> heads;

    private RunMerge(List<Run> runs, Comparator<RunEntry> order) {
        heads = new PriorityQueue<>((a, b) -> {
            int byEntry = order.compare(a.entries.peek(), b.entries.peek());
            return byEntry != 0 ? byEntry : Integer.compare(a.run, b.run);
        });
        for (int run = 0; run < runs.size(); run++) {
            offer(new Head(runs.get(run).read(), run));
        }
    }

    public static Feed<RunEntry> ofBlobs(Iterator<Blob> blobs, Comparator<RunEntry> order, StageScope scope)
            throws IOException {
        List<Run> runs = new ArrayList<>();
        blobs.forEachRemaining(blob -> runs.add(Run.of(blob, scope)));
        return of(runs, order, scope);
    }

    static Feed<RunEntry> of(List<Run> runs, Comparator<RunEntry> order, StageScope scope) throws IOException {
        if (endOfPass(runs, 0) == runs.size()) {
            return runs.size() == 1 ? runs.getFirst().read() : new RunMerge(runs, order);
        }
        List<Run> fewer = new ArrayList<>();
        for (int from = 0; from < runs.size(); ) {
            int to = endOfPass(runs, from);
            fewer.add(Run.spill(new RunMerge(runs.subList(from, to), order), scope));
            from = to;
        }
        return of(fewer, order, scope);
    }

    private static int endOfPass(List<Run> runs, int from) {
        int bytes = 0;
        for (int run = from; run < runs.size(); run++) {
            bytes += runs.get(run).bufferBytes();
            if (bytes > MOST_BUFFER_BYTES) {
                return run;
            }
        }
        return runs.size();
    }

    private void offer(Head head) {
        if (head.entries.hasNext()) {
            heads.add(head);
        }
    }

    @Override
    protected @Nullable RunEntry advance() {
        Head least = heads.poll();
        if (least == null) {
            return end();
        }
        RunEntry entry = least.entries.next();
        offer(least);
        return entry;
    }
}
