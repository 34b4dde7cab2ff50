package io.akkord.samples.bench.cluster;

import io.akkord.core.load.Load;
import io.akkord.core.message.Completions;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The slots of a stand-in: each task occupies one for a fixed time and does nothing. The caller gives the time. */
final class StandInSlots {

    private static final long STALL_NANOS = 400_000_000;

    record Attempt(String graph, int task, int number, long sinceNanos) {}

    private final int slots;
    private final long runNanos;
    private final Deque<Attempt> queued = new ArrayDeque<>();
    private final Deque<Attempt> running = new ArrayDeque<>();
    private long completed;
    private long stalledUntilNanos = Long.MIN_VALUE;

    StandInSlots(int slots, long runNanos) {
        this.slots = slots;
        this.runNanos = runNanos;
    }

    void add(String graph, ToWorker.Dispatch dispatch, long now) {
        for (int i = 0; i < dispatch.tasks().length; i++) {
            queued.add(new Attempt(graph, dispatch.tasks()[i], dispatch.attempts()[i], now));
        }
        start(now);
    }

    private void start(long now) {
        while (running.size() < slots && !queued.isEmpty()) {
            Attempt next = queued.remove();
            running.add(new Attempt(next.graph(), next.task(), next.number(), now));
        }
    }

    boolean isAnyDue(long now) {
        return !running.isEmpty() && now - running.element().sinceNanos() >= runNanos;
    }

    /** Ends the tasks whose time is over, all with the same encoded result, and starts the next ones. */
    Map<String, ToSupervisor> complete(long now, byte[] result) {
        List<Attempt> ended = new ArrayList<>();
        while (isAnyDue(now)) {
            ended.add(running.remove());
        }
        start(now);
        completed += ended.size();
        return byGraph(ended.stream(), own -> completions(own, result));
    }

    private ToSupervisor completions(List<Attempt> ended, byte[] result) {
        int count = ended.size();
        CRC32C digest = new CRC32C();
        digest.update(result);
        ByteBuffer results = ByteBuffer.allocate(count * result.length);
        ended.forEach(each -> results.put(result));
        byte[] places = new byte[count];
        Arrays.fill(places, Completions.INLINE);
        return new ToSupervisor.Completed(new Completions(
                column(ended, Attempt::task),
                column(ended, Attempt::number),
                filled(count, System.currentTimeMillis() * 1000 - runNanos / 1000),
                column(ended, each -> (int) (runNanos / 1000)),
                new int[count],
                filled(count, result.length),
                column(ended, each -> (int) digest.getValue()),
                places,
                column(ended, each -> result.length),
                results.array()));
    }

    ToSupervisor retract(String graph, int most) {
        List<Attempt> given = takeQueued(each -> each.graph().equals(graph), most);
        return new ToSupervisor.Retracted(column(given, Attempt::task), column(given, Attempt::number));
    }

    ToSupervisor yieldTasks(String graph, ToWorker.Yield request) {
        List<Attempt> given = takeQueued(
                each -> each.graph().equals(graph)
                        && Arrays.stream(request.tasks()).anyMatch(task -> task == each.task()),
                request.tasks().length);
        return new ToSupervisor.Yielded(
                request.request(), column(given, Attempt::task), column(given, Attempt::number));
    }

    private List<Attempt> takeQueued(Predicate<Attempt> wanted, int most) {
        List<Attempt> taken = new ArrayList<>();
        for (Iterator<Attempt> rest = queued.descendingIterator(); rest.hasNext() && taken.size() < most; ) {
            Attempt next = rest.next();
            if (wanted.test(next)) {
                taken.add(next);
                rest.remove();
            }
        }
        return taken;
    }

    /** Reports each task once when it has waited too long. */
    Map<String, ToSupervisor> stalled(long now) {
        long from = stalledUntilNanos;
        stalledUntilNanos = now - STALL_NANOS;
        return byGraph(
                queued.stream().filter(each -> each.sinceNanos() > from && each.sinceNanos() <= stalledUntilNanos),
                own -> new ToSupervisor.Backlog(
                        column(own, Attempt::task), column(own, Attempt::number), new int[0], Load.NONE, slots));
    }

    Map<String, ToSupervisor> executing(long now) {
        return byGraph(
                running.stream().sorted(Comparator.comparingInt(Attempt::task)),
                own -> new ToSupervisor.Executing(
                        column(own, Attempt::task),
                        column(own, Attempt::number),
                        column(own, each -> (int) ((now - each.sinceNanos()) / 1000)),
                        false));
    }

    private static Map<String, ToSupervisor> byGraph(
            Stream<Attempt> attempts, Function<List<Attempt>, ToSupervisor> report) {
        return attempts.collect(
                Collectors.groupingBy(Attempt::graph, Collectors.collectingAndThen(Collectors.toList(), report)));
    }

    /** The time that all slots together have been busy. A task that is ended late still counts with its run time only. */
    long busyNanos(long now) {
        return completed * runNanos
                + running.stream()
                        .mapToLong(each -> Math.max(0, Math.min(runNanos, now - each.sinceNanos())))
                        .sum();
    }

    private static int[] column(List<Attempt> attempts, ToIntFunction<Attempt> value) {
        int[] column = new int[attempts.size()];
        Arrays.setAll(column, i -> value.applyAsInt(attempts.get(i)));
        return column;
    }

    private static long[] filled(int count, long value) {
        long[] column = new long[count];
        Arrays.fill(column, value);
        return column;
    }
}
