package io.akkord.execution.operation;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.api.Operation1;
import io.akkord.api.Portable;
import io.akkord.api.Task;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Edits one expression of a program at a time, and runs it as the oracle. The property {@code edits} sets their number. */
class RandomEditsTest {

    /** An expression of {@code x} stands in place of each mark. The operation reaches those with an R, and none with a U. */
    private static final String PROGRAM = """
            public class Shop {
                static final int[] UNUSED = {#V};
                static final int[] RATES = {1, #C};
                static final List<Integer> OTHER = List.of(#V);
                static final IntUnaryOperator ROUND = x -> #R;
                static final IntUnaryOperator SPARE = x -> #U;
                static int unrelated(int x) { return #U + Helper.idle(x); }
                public static Operation1<Object, Object> operation() {
                    if (Boolean.getBoolean("never")) { return y -> { int x = 1; return #U; }; }
                    return input -> {
                        Order order = (Order) input;
                        int x = order.amount();
                        List<Item> items = new ArrayList<>(List.of(new Item(3), new Item(x), new Item(-x)));
                        Collections.sort(items);
                        return List.of(#R, own(x), Helper.fee(x), order.net(), order.shape().area(x), order.rule().apply(x), order.tier().percent,
                                RATES[1], ROUND.applyAsInt(x), items.toString(), "" + order.note(), new Derived().total(x), Helper.limit,
                                java.util.stream.IntStream.of(x).map(Helper::twice).sum(), Helper.curried().apply(x),
                                switch (order.tier()) { case LOW -> #R; case HIGH -> 0; });
                    };
                }
                static int own(int x) { return x > 2 ? own(x - 1) + 1 : #R; }
                public static Object input(int x) { return new Order(x, x % 2 == 0 ? new Square() : new Circle(), new Discount(), Tier.LOW, new Note(x)); }
            }
            class Helper {
                static int limit = #C;
                static String label = "" + #V;
                static int fee(int x) { return #R + Deep.tax(x); }
                static int twice(int x) { return #R; }
                static int idle(int x) { return #U; }
                static int fee(long y) { int x = 1; return #U; }
                static Function<Integer, Integer> curried() { return x -> #R; }
                static class Deep { static int tax(int x) { return #R; } static int other(int x) { return #U; } }
            }
            record Order(int amount, Shape shape, Rule rule, Tier tier, Note note) {
                int net() { int x = amount; return #R; }
                int gross() { int x = amount; return #U; }
            }
            record Note(int x) { @Override public String toString() { return "" + #R; } int length() { return #U; } }
            record Item(int x) implements Comparable<Item> {
                Item { x = #R; }
                public int compareTo(Item other) { return Integer.compare(#R, other.x); }
                int weight() { return #U; }
            }
            sealed interface Shape permits Square, Circle { int area(int x); default int sides(int x) { return #U; } }
            record Square() implements Shape { public int area(int x) { return #R; } int diagonal(int x) { return #U; } }
            record Circle() implements Shape { public int area(int x) { return #R; } }
            interface Rule { default int apply(int x) { return #R + rate(x); } int rate(int x); }
            class Discount implements Rule { public int rate(int x) { return #R; } int describe(int x) { return #U; } }
            enum Tier { LOW(#C), HIGH(7); final int percent; Tier(int percent) { this.percent = percent; } int bonus(int x) { return #U; } }
            abstract class Base { int start = #C; int total(int x) { return start + #R + part(x); } abstract int part(int x); int audit(int x) { return #U; } }
            class Derived extends Base { int part(int x) { return #R; } }
            class Stranger { int area(int x) { return #U; } @Override public String toString() { int x = 1; return "" + #U; } }
            """;

    /** C is a constant that is reached, and V one that is not. */
    private static final Pattern MARK = Pattern.compile("#[RUCV]");

    private static final List<String> FORMS = List.of(
            "(x + %d)",
            "(x * %d)",
            "(x - %d)",
            "(x > %d ? x : -x)",
            "Math.max(x, %d)",
            "(x ^ %d)",
            "((IntUnaryOperator) z -> z + %d).applyAsInt(x)");

    @TempDir
    Path directory;

    @AutoClose
    private final Builds builds = new Builds();

    /** @param inValue the bytes of the function as a collection stores it */
    private record Version(List<Object> results, long fingerprint, String inValue) {}

    @Test
    void eachEditThatChangesAResultIsNoticedAndNoEditOfUnreachableCodeIs() throws Exception {
        Random random = new Random(Long.getLong("seed", 1));
        List<String> marks =
                MARK.matcher(PROGRAM).results().map(MatchResult::group).toList();
        List<String> original = marks.stream()
                .map(mark -> mark.matches("#[CV]") ? "5" : "(x + 5)")
                .toList();
        List<Integer> places =
                new ArrayList<>(IntStream.range(0, marks.size()).boxed().toList());
        Collections.shuffle(places, random);
        Version before = build(original);
        int changed = 0;

        int edits = Integer.getInteger("edits", marks.size());
        for (int edit = 0; edit < edits; edit++) {
            int place = places.get(edit % places.size());
            List<String> expressions = new ArrayList<>(original);
            int number = random.nextInt(6, 400);
            expressions.set(
                    place,
                    marks.get(place).matches("#[CV]")
                            ? "" + number
                            : FORMS.get(random.nextInt(FORMS.size() - 1)).formatted(number));
            if (marks.get(place).equals("#U") && random.nextBoolean()) {
                expressions.set(place, FORMS.getLast().formatted(number));
            }
            Version after = build(expressions);
            String which = "mark " + place + " as " + expressions.get(place);
            if (marks.get(place).matches("#[UV]")) {
                assertThat(after).as(which).isEqualTo(before);
            } else {
                changed += after.results().equals(before.results()) ? 0 : 1;
                assertThat(after.fingerprint()).as(which).isNotEqualTo(before.fingerprint());
                assertThat(after.inValue()).as(which).isNotEqualTo(before.inValue());
            }
        }

        assertThat(changed).isGreaterThan(edits / 3);
    }

    @SuppressWarnings("unchecked")
    private Version build(List<String> expressions) throws Exception {
        AtomicInteger next = new AtomicInteger();
        Class<?> shop = builds.compile(
                directory,
                MARK.matcher(PROGRAM)
                        .replaceAll(_ -> Matcher.quoteReplacement(expressions.get(next.getAndIncrement()))));
        Operation1<Object, Object> operation =
                (Operation1<Object, Object>) shop.getMethod("operation").invoke(null);
        List<Object> results = new ArrayList<>();
        for (int x = 0; x < 6; x++) {
            results.add(operation.apply(shop.getMethod("input", int.class).invoke(null, x)));
        }
        OperationEncoder encoder = new OperationEncoder(new ValueCodec(AllowList.everything(), shop.getClassLoader()));
        return new Version(
                results,
                encoder.operation(operation, Task.Kind.CALL).fingerprint(),
                HexFormat.of().formatHex(encoder.value(Portable.of(operation), () -> "")));
    }
}
