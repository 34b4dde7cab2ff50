package io.akkord.stream;

import io.akkord.stream.StreamFixture.Click;
import io.akkord.stream.value.WindowResult;
import io.akkord.stream.value.WindowResult.Timing;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Computes the results of windows one record and one window at a time. An aggregate is the sorted list of its cents. */
public record WindowModel(int size, int slide, int lateness, int disorder, List<List<Click>> splits) {

    /** @param watermark that of its split when it arrives */
    private record Arrival(Click click, long watermark) {
        long time() {
            return click.time().toEpochMilli();
        }
    }

    /** Some windows have many panes, and some clicks are later than any lateness allows. */
    static WindowModel random(SplittableRandom random, boolean isSliding, boolean allowsLateness) {
        int size = random.nextInt(20, 120);
        int slide = isSliding ? Math.max(1, size / random.nextInt(2, 20)) : size;
        size -= random.nextBoolean() ? size % slide : 0;
        List<List<Click>> splits = new ArrayList<>();
        for (int split = random.nextInt(3); split >= 0; split--) {
            List<Click> clicks = new ArrayList<>();
            int pace = random.nextInt(4, 14);
            for (long now = -100; clicks.size() < 60; now += random.nextInt(pace)) {
                long time = now - (random.nextInt(4) == 0 ? random.nextInt(2 * size) : 0);
                clicks.add(Click.at("u" + random.nextInt(1 + random.nextInt(4)), time, 100L * split + clicks.size()));
            }
            splits.add(clicks);
        }
        int lateness = allowsLateness ? random.nextInt(1, random.nextBoolean() ? slide + 1 : 2 * size) : 0;
        return new WindowModel(size, slide, lateness, random.nextInt(2) * random.nextInt(20), splits);
    }

    Windows windows() {
        return Windows.sliding(Duration.ofMillis(size), Duration.ofMillis(slide))
                .withAllowedLateness(Duration.ofMillis(lateness));
    }

    StreamOptions options() {
        return StreamFixture.TOLERANT.withMaxOutOfOrderness(Duration.ofMillis(disorder));
    }

    /** Adds the clicks between two indexes of each split. */
    Feed fill(Feed feed, int from, int to) {
        for (int split = 0; split < splits.size(); split++) {
            feed.add(split, splits.get(split).subList(from, to).toArray(Click[]::new));
        }
        return feed;
    }

    public static List<Long> listOf(Click click) {
        return new ArrayList<>(List.of(click.cents()));
    }

    /** Changes both lists, so that any value that is used twice gives a wrong result. */
    public static List<Long> merge(List<Long> first, List<Long> second) {
        first.addAll(second);
        second.clear();
        Collections.sort(first);
        return first;
    }

    /** The results of each key and window, in their order. */
    static Map<String, List<Object>> byWindow(List<?> results) {
        Map<String, List<Object>> windows = new TreeMap<>();
        for (Object each : results) {
            WindowResult<?, ?> result = (WindowResult<?, ?>) each;
            windows.computeIfAbsent(result.key() + " " + result.start(), first -> new ArrayList<>())
                    .add(result);
        }
        return windows;
    }

    List<WindowResult<String, List<Long>>> results() {
        List<WindowResult<String, List<Long>>> results = new ArrayList<>();
        List<Arrival> arrivals = arrivals();
        for (long start = -500 / slide * slide; start < 1_000; start += slide) {
            long end = start + size;
            Map<String, List<Long>> sums = new TreeMap<>();
            List<WindowResult<String, List<Long>>> updates = new ArrayList<>();
            Map<String, List<Long>> onTime = new TreeMap<>();
            for (Arrival each : arrivals) {
                if (each.time() >= start && each.time() < end && each.watermark() < end + lateness) {
                    String user = each.click().user();
                    List<Long> sum = List.copyOf(sums.merge(user, listOf(each.click()), WindowModel::merge));
                    if (each.watermark() < end) {
                        onTime.put(user, sum);
                    } else {
                        updates.add(result(user, start, sum, Timing.LATE));
                    }
                }
            }
            long from = start;
            onTime.forEach((user, sum) -> results.add(result(user, from, sum, Timing.ON_TIME)));
            results.addAll(updates);
        }
        return results;
    }

    private WindowResult<String, List<Long>> result(String user, long start, List<Long> sum, Timing timing) {
        return new WindowResult<>(
                user, Instant.ofEpochMilli(start), Instant.ofEpochMilli(start + size), sum.size(), sum, timing);
    }

    /** The number of clicks that miss a window. */
    long late() {
        return arrivals().stream()
                .filter(each ->
                        each.watermark() >= (Math.floorDiv(each.time() - size, slide) + 1) * slide + size + lateness)
                .count();
    }

    private List<Arrival> arrivals() {
        List<Arrival> arrivals = new ArrayList<>();
        for (List<Click> split : splits) {
            long latest = -1_000_000;
            for (Click click : split) {
                arrivals.add(new Arrival(click, latest - disorder));
                latest = Math.max(latest, click.time().toEpochMilli());
            }
        }
        arrivals.sort(Comparator.comparingLong(Arrival::watermark));
        return arrivals;
    }
}
