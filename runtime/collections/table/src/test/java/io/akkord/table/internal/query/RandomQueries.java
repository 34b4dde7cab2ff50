package io.akkord.table.internal.query;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;

/**
 * Queries whose rows do not depend on any order. Each has the columns of the tables {@code t1}, {@code t2} and {@code t3}: two small
 * whole numbers a and b, a text s and a decimal d, all with nulls. So any can stand wherever a table can.
 */
final class RandomQueries {
    private static final String TABLE = "$table";

    private static final List<String> SHAPES = List.of(
            "select * from $table x where $filter",
            "select b % 5 a, a b, s || [[|'x'|'']] s, d from $table x",
            "select coalesce(a, 0) a, a b, s, 1.5 d from $table x",
            "select [[|x|y]].a, [[|x|y]].b, y.s, x.d from $table x [[|inner|left|right|full]] join $table y on $match",
            "select [[|x|y]].a, [[|x|y]].b, x.s, y.d from $table x [[|inner|left|right|full]] join $table y on $match",
            "select a, x.b, y.s, z.d from $table x [[|inner|left|right|full]] join t2 y using (a) [[|inner|left|full]] join t3 z using (a)",
            "select * from $table x [[|semi|anti]] join $table y on $match",
            "select * from $table x where [[||not]] exists (from $table y where $match) [[||or a = 1]]",
            "select * from $table x where [[|a|b]] [[|in|not in|> all|< any]] (select [[|a|b]] from $table y [[||where $match]])",
            "select a, (b in (select a from $table y [[||where $match]]))::int b, s, d from $table x",
            "select a, (select [[|count(*)|max(y.b)|count(distinct y.s)]] from $table y [[||where $match]]) b, s, d from $table x",
            "select x.a, y.b, x.s, y.d from $table x, lateral (from $table y where $match order by all limit 2) y",
            "select a, $number b, [[|min|max]](s) s, $decimal d from $table x group by a [[||having count(*) > 1]]",
            "select a, $number b, s, $decimal d from $table x group by [[|a, s|rollup (a, s)|cube (a, s)|a, rollup (s)]]",
            "select a, grouping(a, s) b, s, $decimal d from $table x group by grouping sets ((a), (a, s), [[|()|(s)|(a)]])",
            "select $number a, $number b, max(s) s, $decimal d from $table x",
            "select distinct * from $table x",
            "select distinct on ([[|a|b|a, s]]) * from $table x order by $order",
            "select a, [[|rank()|count(*)|max(b)]] over ($window) b, s, sum(d) over ($window) d from $table x",
            "select * from $table x qualify row_number() over (partition by [[|a|s]] order by $order) <= 2",
            "select * from $table x qualify [[|rank|dense_rank]]() over ([[||partition by a]] order by [[|b|s desc]]) [[|<= 3|= 2]]",
            "select a, [[|dense_rank()|count(b)|min(b)]] over ([[||order by s|order by a desc, d]]) b, s, d from $table x",
            "select a, $positional over (order by $order $frame) b, s, d from $table x",
            "select $positional over w a, $positional over w b, s, d from $table x window w as (order by $order $frame)",
            "select x.a, y.b, x.s, x.d from $table x asof [[||left]] join $table y on x.a [[|<|<=|>|>=]] y.b",
            "select $number a, $number b, s, $decimal d from $table x group by [[|s|rollup (s)]]",
            "select * from $table x order by $order [[|limit 7|limit 5 offset 3|offset 4|limit 30%]]",
            "(from $table x) [[|union all|union all|union|except|except all|intersect|intersect all]] (from $table y)",
            "select unnest([a, b]) a, b, s, d from $table x",
            "with w as (from $table x) select x.a, y.b, x.s, y.d from w x [[|inner|left]] join w y on $match");

    private static final Map<String, List<String>> WORDS = Map.of(
            "$filter",
                    List.of(
                            "a > 2",
                            "b is null or s < 'c'",
                            "a = b",
                            "s collate nocase >= 'AB'",
                            "s like 'a%'",
                            "a in (1, 2, 5)",
                            "d between 1 and 4",
                            "false"),
            "$match",
                    List.of(
                            "x.a = y.a",
                            "x.a = y.b",
                            "x.s = y.s and x.a = y.a",
                            "x.a is not distinct from y.a",
                            "x.b = y.d",
                            "x.a + 1 = y.b and x.d < y.d",
                            "x.b > y.a + 5",
                            "x.a = y.a and y.b > 3"),
            "$number",
                    List.of(
                            "count(*)",
                            "count(b)",
                            "count(distinct b)",
                            "count(distinct s)",
                            "max(b)",
                            "sum(b)::bigint",
                            "sum(distinct b)::bigint",
                            "count(*) filter (b > 2)",
                            "count_if(b > 2)::bigint",
                            "count(distinct a) filter (b > 4)",
                            "arg_max(b, b)",
                            "bit_xor(b)",
                            "max(b, 2)[2]",
                            "first(b order by b)"),
            "$decimal",
                    List.of(
                            "sum(d)",
                            "min(d)",
                            "avg(d)::decimal(18, 3)",
                            "median(d)",
                            "(stddev(d) + 1e-7)::decimal(18, 3)"),
            "$positional",
                    List.of(
                            "row_number()",
                            "ntile(4)",
                            "lag(b)",
                            "lead(a, 5, 0)",
                            "lag(b, 2 ignore nulls)",
                            "first_value(b)",
                            "last_value(a ignore nulls)",
                            "nth_value(b, 3)",
                            "nth_value(b, 2 ignore nulls)",
                            "count(a)",
                            "max(b)"),
            "$frame",
                    List.of(
                            "",
                            "rows unbounded preceding",
                            "rows between 2 preceding and 1 following",
                            "rows between unbounded preceding and 3 preceding",
                            "rows between 1 following and unbounded following",
                            "rows between 2 following and 4 following",
                            "range between current row and unbounded following"),
            "$order", List.of("a, b, s, d", "s desc, d nulls first, a, b desc", "d desc nulls first, b, a, s"),
            "$window",
                    List.of(
                            "partition by a order by b",
                            "partition by s",
                            "partition by a, s",
                            "order by d",
                            "partition by b % 2 order by s desc"));

    private static final Pattern GAP = Pattern.compile("\\[\\[\\|(.*?)]]|\\$\\w+");

    private final Random random;

    RandomQueries(Random random) {
        this.random = random;
    }

    static String table(int seed, int rows) {
        return """
            select nullif(hash(i, 1) %% 8, 7)::int a, nullif(hash(i + 1000, 2) %% 9, 8)::bigint b,
              ['a', 'ab', 'c', '', 'é', null][1 + (hash(i + 2000) %% 6)::int] s, (nullif(hash(i + 3000) %% 12, 11) / 2)::decimal(6, 1) d
            from range(%d, %d) t(i)""".formatted(seed * 100, seed * 100 + rows);
    }

    String query(int depth) {
        return fill(any(SHAPES), depth);
    }

    String sorted(String query) {
        return "from (" + query + ") order by " + any(WORDS.get("$order"));
    }

    private String fill(String text, int depth) {
        return GAP.matcher(text).replaceAll(gap -> {
            if (gap.group().equals(TABLE)) {
                return depth == 0 || random.nextInt(4) == 0
                        ? any(List.of("t1", "t1", "t2", "t2", "t3"))
                        : "(" + query(depth - 1) + ")";
            }
            return fill(
                    any(
                            gap.group(1) == null
                                    ? WORDS.get(gap.group())
                                    : List.of(gap.group(1).split("\\|", -1))),
                    depth);
        });
    }

    <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
