-- One query a line. No task may get much of the table, unless the end of the line says otherwise.

-- Aggregates.
select arg_max(id, k), arg_min(s, x), max_by(n, k), arg_max_null(n, x), arg_min_nulls_last(id, n), arg_max_nulls_last(id, n) filter (id > 3000 and n is null) from sales
select g, first(n), last(n), any_value(n), first(s order by k desc), last(n) filter (id < 9), first(n) filter (id > 4000), sum(d) from sales group by g
select first(n), last(s), arg_max(id, k), max(k, 2), arg_min(s, id, 2), approx_quantile(k, 0.5), regr_count(k, n), fsum(k) from sales where s = 'none'
select g, max(x, 3), min(s, 2), arg_max(n, id, 4), arg_min(s, id, 2), bit_xor(k), product(1 + 1 / (id + 1)), fsum(d), favg(d) from sales group by g
select skewness(k * k), kurtosis(n), regr_slope(k, n), regr_intercept(k, n), regr_r2(k, id), regr_sxy(k, n), regr_avgx(k, n), regr_count(k, n), decimal_average(d) from sales
select round(approx_quantile(id, 0.5), -2), len(approx_quantile(d, [0.1, 0.9])), year(approx_quantile(date '2020-01-01' + g, 0.5)) from sales
select approx_top_k(floor(log2(id + 1)), 5) from sales -- gathers
select histogram(g), entropy(g), mode(least(g, 1)) from sales
select count(distinct k), count(distinct s), count(distinct x) from sales
select g, count(distinct k), avg(distinct k), sum(distinct n) filter (g = 1), count(distinct g), first(s), avg(d), min(distinct x) from sales group by g
select count(distinct k), sum(distinct n), count(*), first(s) from sales where id + k < 0
select g, median(k), list(n), count(distinct s), sum(d), last(x) from sales group by g
select median(k), string_agg(s, '' order by id), count(distinct n), sum(d) from sales

-- Grouping sets.
select g, k, grouping(k), sum(d), avg(n), any_value(id > -1), arg_max(n, id) from sales group by rollup (g, k)
select g, n, grouping(g, n), count(distinct k), count(distinct n) filter (id > 99) from sales group by cube (g, n)
select k, s from sales group by grouping sets ((k), (s), ())
select k, count(*), count(distinct s) from sales where id + k < 0 group by rollup (k)
select k, count(*) from sales group by grouping sets ((k), (), ()) -- gathers

-- Windows.
select id, d / sum(d) over (), count(distinct k) over (), first(s) over (), max(x) filter (g = 1) over () from sales -- in order
select id, sum(d) over (partition by g), count(*) over (partition by g) from sales
select id, row_number() over (), count(*) over (), rank() over (), cume_dist() over (), ntile(7) over (), sum(n) over (rows unbounded preceding) from sales -- in order
select id, lag(s) over (), lead(n, 3, -1) over (), first_value(s) over (), last_value(s) over () from sales where id % 4000 < 700 or id = 2000 -- in order
select id, rank() over w, dense_rank() over w, percent_rank() over w, cume_dist() over w, sum(d) over w, last_value(x + 0) over w from sales window w as (order by x desc nulls first)
select id, row_number() over w, ntile(9999) over w, ntile(g + 1) over w, min(s) over w, max(x) over w, count(n) filter (g = 1) over w, bit_xor(k) over w, bool_or(id = 77) over w from sales window w as (order by k, id)
select id, (avg(d) over w)::varchar, (avg(n) over w)::varchar, avg(x) over w, stddev(n) over w, var_pop(k) over w, count_if(n > 3) over w from sales window w as (order by id desc)
select id, sum(n) over (order by k range between current row and unbounded following), max(n) over (order by id rows between unbounded preceding and 1 preceding) from sales
select id, lag(n, 2 ignore nulls) over w, last_value(if(id % 2900 = 700, s, null) ignore nulls) over w, nth_value(s, 3) over w, median(k) over (w rows between 4 preceding and 2 following) from sales window w as (order by id)
select count(*) filter (r <> c), count(distinct r), count(distinct before) from (select row_number() over w r, count(*) over (w rows unbounded preceding) c, lag(id) over w as before from sales window w as (order by n))
select count(distinct r), max(r) from (select row_number() over (order by u) r, id from (select id, random() u from sales)) where id + r > 0
select id, 0 from sales union all select id, row_number() over () from sales union all select id, lag(k) over () from sales -- in order
select id, dense_rank() over (order by to_days(k::int) + to_months(g)) from sales
select id, sum(d) over (order by k range 5 preceding) from sales -- gathers

-- The best rows of each group.
from sales qualify row_number() over (partition by g order by k desc, id) <= 3 -- reduced
from (select id, rank() over w r, dense_rank() over w from sales window w as (order by k)) where r between 2 and 30 -- reduced
select id, count(*) over (partition by g) from sales qualify rank() over (partition by g order by k) = 1
select id, row_number() over () r from sales qualify r <= 3 -- reduced -- in order

-- Samples.
select count(*), count(distinct id), max(id) > 2400 from (from sales using sample 100 rows) -- reduced
select count(*), count(distinct id), max(id) > 4000 from (from sales using sample 3001 rows)
select count(*), count(distinct id) from (from sales using sample 25 percent (reservoir, 3))
select count(*) between 380 and 580, count(distinct id % 1600) > 250 from (from sales using sample 10 percent (bernoulli, 42))

-- Joins.
select id from sales where id not in (select k from sales)
select id, n * 99 in (select k from sales), id in (select n from sales) from sales
select id, n in (select k from sales where id + k < 0) from sales
select id from sales where g = 0 or x in (select -x from sales)
select id, n not in (select n + 1 from sales b where a.k = b.k) from sales a
select a.id, b.id from sales a asof join sales b on a.id > b.id
select a.id, b.id, b.s from sales a asof left join (from sales where id % 4000 < 500) b on b.id >= nullif(a.id, 9)
select a.id, b.x + 0 from sales a asof left join sales b on a.x < b.x

-- Series.
select sum(hash(i)), count(*) from range(40_001) r(i)
select i, o from generate_series(7, -90_000, -3) with ordinality r(i, o) union all select i, 0 from range(9223372036854755806, 9223372036854775807) r(i) -- in order
select min(t), max(t), count(*) from generate_series(timestamp '2020-01-01', timestamp '2020-01-31', interval 1 minute) r(t)

-- Collations, and parts that need one task.
select sum(d), count_if(s collate nocase > 'NAME 5') from sales where s collate nocase like 'NAME 7%' or s collate de < 'Name 2'
select * from (select ['b', 'A', 'C'][g + 1] t, sum(d) from sales group by g) order by t collate nocase -- one task -- in order
with recursive days(i) as (select 1 union all select i + 1 from days where i < 31) select i, sum(d) from days left join sales on k = i group by i -- one task
with recursive r(i) as (select 0 union select g + 1 from r join (select distinct g from sales) on g = i) select count(*) from sales, r where k = i -- one task
with recursive endless(i) as (select 1 union all select i + 1 from endless) select count(*) from sales where k in (from endless limit 5) -- one task
select sum(d) from sales, (from (select max(k) a from sales) positional join (select min(k) b from sales)) where k in (a, b) -- one task
