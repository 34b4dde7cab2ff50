package io.akkord.execution.sweep;

import io.akkord.api.Disturbance;
import io.akkord.api.SweepReport;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** Chooses the runs of one sweep, and collects their results. */
public final class Sweeper {
    /** One run in this many has a second disturbance. */
    private static final int RUNS_FOR_A_PAIR = 5;

    private final RunPool pool;
    private final List<SweepReport.Violation> violations = new ArrayList<>();
    private final CRC32C trace = new CRC32C();
    private int runs;
    private int excused;

    public Sweeper(RunPool pool) {
        this.pool = pool;
    }

    /** Tries each disturbance at each point, and then some pairs. If that needs too many runs, it takes a sample. */
    public SweepReport sweep(long seed, Set<Disturbance> disturbances, int mostRuns) {
        SweepCase plain = new SweepCase(seed, List.of());
        SweepRun.Result first = count(pool.run(plain, SweepRun.Expectation.NONE));
        if (first.violation().isPresent()) {
            return report(first);
        }
        Random random = new Random(seed);
        List<SweepCase.Injection> all = injections(first.points(), 0, disturbances);
        List<SweepCase.Injection> singles = all.size() < mostRuns
                ? all
                : sample(all, first.points(), mostRuns - 1 - mostRuns / RUNS_FOR_A_PAIR, random);
        List<SweepCase> pairs = new ArrayList<>();
        List<SweepCase> deploysInOutages = new ArrayList<>();
        SweepRun.Expectation expected = SweepRun.Expectation.from(first);
        pool.runAll(singles.stream().map(plain::and).toList(), expected, (which, result) -> {
            count(result);
            SweepCase.Injection single = which.injections().getFirst();
            List<SweepCase.Injection> later = injections(result.points(), single.point(), disturbances);
            if (result.violation().isEmpty() && !later.isEmpty()) {
                pairs.add(which.and(later.get(random.nextInt(later.size()))));
                // Without an outage, the old version often finishes its write before the new one takes over.
                if (single.disturbance() == Disturbance.DEPLOY
                        && disturbances.contains(Disturbance.OUTAGE)
                        && first.points().get(single.point() - 1).isVisibleWrite()) {
                    deploysInOutages.add(plain.and(new SweepCase.Injection(Disturbance.OUTAGE, single.point()))
                            .and(new SweepCase.Injection(Disturbance.DEPLOY, single.point() + 1)));
                }
            }
        });
        Collections.shuffle(pairs, random);
        List<SweepCase> chosen = Stream.concat(deploysInOutages.stream().limit((mostRuns - runs) / 2), pairs.stream())
                .limit(mostRuns - runs)
                .toList();
        pool.runAll(chosen, expected, (which, result) -> count(result));
        return report(first);
    }

    /** Repeats one run. The undisturbed run, with which it is compared, comes later, so that breakpoints are first hit in this one. */
    public SweepReport repeat(SweepCase which) {
        SweepRun.Result alone = pool.run(which, SweepRun.Expectation.SHORT);
        if (alone.violation().isPresent() && alone.length() <= SweepRun.Expectation.SHORT.mostPoints()) {
            return report(count(alone));
        }
        SweepRun.Result first = count(pool.run(new SweepCase(which.seed(), List.of()), SweepRun.Expectation.NONE));
        if (first.violation().isEmpty()) {
            count(pool.run(which, SweepRun.Expectation.from(first)));
        }
        return report(first);
    }

    private static List<SweepCase.Injection> injections(List<Point> points, int after, Set<Disturbance> disturbances) {
        return IntStream.range(after, points.size())
                .boxed()
                .flatMap(index -> disturbances.stream()
                        .filter(points.get(index)::admits)
                        .map(each -> new SweepCase.Injection(each, index + 1)))
                .toList();
    }

    /** Takes turns among the different situations, so that one commit is not crowded out by a thousand equal tasks. */
    private static List<SweepCase.Injection> sample(
            List<SweepCase.Injection> all, List<Point> points, int count, Random random) {
        List<SweepCase.Injection> shuffled = new ArrayList<>(all);
        Collections.shuffle(shuffled, random);
        List<String> kinds = points.stream()
                .map(point -> point.when().replaceAll("\\d+", ""))
                .toList();
        List<SweepCase.Injection> varied = inTurns(shuffled, each -> kinds.get(each.point() - 1));
        Stream<SweepCase.Injection> likeliest = Stream.concat(
                atVisibleWrites(Set.of(Disturbance.READER, Disturbance.DEPLOY), varied, points),
                atVisibleWrites(Set.of(Disturbance.SECOND_RUN), varied, points).limit(count / 3));
        return Stream.concat(likeliest.limit(count * 2L / 3), varied.stream())
                .distinct()
                .limit(count)
                .sorted(Comparator.comparingInt(SweepCase.Injection::point))
                .toList();
    }

    /**
     * Returns the injections at the program's own writes, where other code can meet a change that is half done. The
     * ways of writing take turns, so that a few renames are not crowded out by many new files.
     */
    private static Stream<SweepCase.Injection> atVisibleWrites(
            Set<Disturbance> wanted, List<SweepCase.Injection> all, List<Point> points) {
        return inTurns(
                all.stream()
                        .filter(each -> wanted.contains(each.disturbance()))
                        .filter(each -> points.get(each.point() - 1).isVisibleWrite())
                        .toList(),
                each -> points.get(each.point() - 1).kindOfAccess())
                .stream();
    }

    /** Puts the first injection of each disturbance and kind first, then the second of each, and so on. */
    private static List<SweepCase.Injection> inTurns(
            List<SweepCase.Injection> all, Function<SweepCase.Injection, String> kind) {
        Map<String, Integer> seen = new HashMap<>();
        Map<SweepCase.Injection, Integer> turns = new HashMap<>();
        all.forEach(each -> turns.put(each, seen.merge(each.disturbance() + kind.apply(each), 1, Integer::sum)));
        return all.stream()
                .sorted(Comparator.comparingInt(each -> turns.getOrDefault(each, 0)))
                .toList();
    }

    private SweepRun.Result count(SweepRun.Result result) {
        runs++;
        result.points().forEach(point -> trace.update((point.node() + point.when()).getBytes(StandardCharsets.UTF_8)));
        result.violation().ifPresent(violations::add);
        excused += result.isExcused() ? 1 : 0;
        return result;
    }

    private SweepReport report(SweepRun.Result first) {
        return new SweepReport(
                first.points().size(), runs, excused, violations, HexFormat.of().toHexDigits((int) trace.getValue()));
    }
}
