package io.akkord.samples.tpch;

import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.samples.support.Load;
import io.akkord.samples.support.Repeats;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/** Compares the answers of all rounds with DuckDB's, and tells the times of the last. */
final class TpchReport {
    private final List<Integer> numbers;
    private final List<Answer> expected;
    private final Terminal terminal;
    private final List<Answer> answers = new ArrayList<>();
    private final BitSet wrong = new BitSet();

    TpchReport(List<Integer> numbers, List<Answer> expected, Terminal terminal) {
        this.numbers = numbers;
        this.expected = expected;
        this.terminal = terminal;
    }

    /** In the order of the numbers, round after round. */
    void add(Answer answer) {
        int i = answers.size() % numbers.size();
        answers.add(answer);
        wrong.set(i, wrong.get(i) || !answer.agreesWith(expected.get(i)));
        terminal.say(String.format(
                Locale.ROOT,
                "q%-2d %s %,7d rows in %6.2f s; processors %6.2f s, DuckDB %5.2f s",
                numbers.get(i),
                wrong.get(i) ? "WRONG" : "right",
                answer.rows().size(),
                answer.seconds(),
                answer.cpuSeconds(),
                expected.get(i).cpuSeconds()));
    }

    int right() {
        return numbers.size() - wrong.cardinality();
    }

    /** Says the outcome, and adds it to what was ordered. */
    Json conclude(Json orders, List<Repeats> kills) {
        List<Answer> last = answers.subList(answers.size() - numbers.size(), answers.size());
        long runAgain = kills.stream().mapToLong(Repeats::recordedRunAgain).sum();
        terminal.say(String.format(
                Locale.ROOT,
                "%d of %d right, in %.1f times DuckDB's processor time; killed half way: %d; ran again with a durable result: %d",
                right(),
                numbers.size(),
                Answer.cpuOf(last) / Answer.cpuOf(expected),
                kills.size(),
                runAgain));
        return times(orders.put("right", right()), last, expected)
                .put(
                        "firstRoundCpuRatioToDuckdb",
                        Answer.cpuOf(answers.subList(0, numbers.size())) / Answer.cpuOf(expected))
                .put("killsWhileRunning", kills.size())
                .put(
                        "durableAtKills",
                        kills.stream().mapToLong(Repeats::durableAtKill).sum())
                .put("recordedRunAgain", runAgain)
                .put(
                        "recomputedForLineage",
                        kills.stream().mapToLong(Repeats::recomputedForLineage).sum())
                .put("load", Load.average())
                .put(
                        "queries",
                        IntStream.range(0, numbers.size())
                                .mapToObj(i -> times(
                                        Json.object()
                                                .put("query", numbers.get(i))
                                                .put("right", !wrong.get(i)),
                                        List.of(last.get(i)),
                                        List.of(expected.get(i))))
                                .toList());
    }

    private static Json times(Json json, List<Answer> ours, List<Answer> plain) {
        return json.put("seconds", ours.stream().mapToDouble(Answer::seconds).sum())
                .put("cpuSeconds", Answer.cpuOf(ours))
                .put("duckdbCpuSeconds", Answer.cpuOf(plain))
                .put("cpuRatioToDuckdb", Answer.cpuOf(ours) / Answer.cpuOf(plain));
    }
}
