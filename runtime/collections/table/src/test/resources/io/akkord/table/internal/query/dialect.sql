-- One query a line, on the tables of TPC-H. Rows are compared in their order, and the query must be distributed, unless its end says otherwise.
select 7/2, -7/2, 7%3, 7.0/2 from region
select n_nationkey/2 from nation order by 1
select sum(n_nationkey)/count(*) from nation
select n_name, case when n_nationkey>20 then null else n_nationkey end x from nation order by x -- any order
select n_name, case when n_nationkey>20 then null else n_nationkey end x from nation order by x desc, n_name
select n_name, nullif(n_nationkey,3) x from nation order by x desc nulls first, 1 limit 3
select o_custkey, o_orderkey, row_number() over (partition by o_custkey order by o_orderdate desc, o_orderkey) r from orders order by 1,2 limit 50
select o_custkey, sum(o_totalprice) over (partition by o_custkey order by o_orderdate, o_orderkey rows between 2 preceding and current row) s from orders order by 1,2 limit 50
select o_orderkey, lag(o_totalprice,1) over (order by o_orderkey) from orders order by 1 limit 20
select avg(o_totalprice) over (order by o_orderkey) from orders order by 1 limit 5
select * from (select o_custkey, o_orderkey, rank() over (partition by o_custkey order by o_totalprice desc) r from orders) where r<=2 order by 1,2 limit 20
select o_custkey, o_orderkey from orders qualify row_number() over (partition by o_custkey order by o_totalprice desc)=1 order by 1 limit 10
select date_trunc('month',o_orderdate) m, count(*) from orders group by 1 order by 1 limit 5
select extract(month from o_orderdate) m, extract(dow from o_orderdate) d, count(*) from orders group by 1,2 order by 1,2 limit 5
select o_orderdate + interval '1' day, o_orderdate - date '1995-01-01' from orders order by o_orderkey limit 5
select timestamp '2020-01-01 10:00:00' + interval '90' minute from region
select cast('2020-02-30' as date) from region where 1=0
select l_shipmode, count(distinct l_suppkey), count(distinct l_partkey), sum(l_quantity) from lineitem group by 1 order by 1
select l_shipmode, sum(l_quantity) filter (where l_tax>0.05) from lineitem group by 1 order by 1
select l_returnflag, l_linestatus, count(*) from lineitem group by rollup(l_returnflag, l_linestatus) order by 1,2
select l_returnflag, l_linestatus, count(*), grouping(l_linestatus) from lineitem group by grouping sets ((l_returnflag),(l_linestatus),()) order by 1,2,4
select n_name from nation where n_name like '%\_%' escape '\'
select n_name from nation where n_name like 'A%' or n_name in ('CHINA','JAPAN') order by 1
select lower(n_name)||'-'||upper(substring(n_name from 2 for 3)), char_length(n_name), position('A' in n_name) from nation order by 1
select trim(both 'A' from n_name), replace(n_name,'A','x'), coalesce(null,n_name), greatest(n_nationkey,3), round(n_nationkey/7.0,2), floor(2.5), ceil(2.5), abs(-3), mod(7,4), power(2,3) from nation order by n_nationkey
select n_name from nation where n_regionkey not in (select nullif(r_regionkey,0) from region)
select r_name, (select count(*) from nation where n_regionkey=r_regionkey and n_name like 'A%') c from region order by 1
select r_name from region where r_regionkey > all (select n_nationkey from nation where n_nationkey<3) order by 1
select n_name from nation union select r_name from region order by 1
select n_regionkey from nation except select r_regionkey from region where r_regionkey>2 order by 1
select n_regionkey from nation intersect all select r_regionkey from region order by 1
select n_regionkey from nation union all select r_name from region where 1=0 order by 1 limit 3
select a.n_name, b.r_name from nation a full join region b on a.n_nationkey=b.r_regionkey order by 1,2
select n_name from nation left join region on n_regionkey=r_regionkey and r_name='ASIA' where r_name is null order by 1
select r.r_name, t.n_name from region r, lateral (select n_name from nation where n_regionkey=r.r_regionkey order by n_name limit 2) t order by 1,2
select cast(1.005 as decimal(10,2)), cast('12' as integer), cast(2.5 as integer), cast(3.5 as integer) from region
select 0.1+0.2, 1e0/3, 1.10*1.10 from region
select stddev_samp(l_quantity), var_pop(l_quantity), min(l_comment) from lineitem
select median(l_quantity) from lineitem
select approx_count_distinct(l_partkey)>0 from lineitem
select percentile_cont(0.5) within group (order by l_quantity) from lineitem
select string_agg(n_name, ',' order by n_name) from nation
select regexp_matches(n_name,'^A') from nation order by n_name
select list(n_name order by n_name) from nation
select strftime(o_orderdate,'%Y') y, count(*) from orders group by 1 order by 1
select year(o_orderdate) y, count(*) from orders group by all order by all
select n_regionkey k, count(*) c from nation group by k having c>4 order by k
select n_name from nation order by n_nationkey limit 3 offset 2
select * exclude (n_comment) from nation order by 1
with recursive t(i) as (select 1 union all select i+1 from t where i<5) select sum(i) from t -- one task
select true and null, null is not distinct from null from region
select 'a''b', 'ä€' from region
select "n_name" as "Group" from nation order by 1 limit 1
select any_value(n_regionkey), bool_and(n_regionkey<9), max(n_name), min(n_nationkey) from nation

-- What only DuckDB says this way.
from nation select columns('key$') + 1, n_name.lower()[2:], {'k': n_nationkey, 'n': [n_name]} order by all
select list_transform([1, 2], lambda n_name: n_name + n_regionkey), ('{"a": ' || n_nationkey || '}')::json ->> 'a' from nation
pivot orders on o_orderstatus in ('F', 'O') using sum(o_totalprice) group by o_orderpriority order by 1
unpivot (select n_name, n_nationkey, n_regionkey from nation) on n_nationkey, n_regionkey order by all
select r_name from region union all by name select n_name, n_comment r_name from nation
select n_name, r_name from nation asof left join region on n_nationkey <= r_regionkey * 5 order by 1
select a.n_name, b.n_name from nation a asof join nation b on a.n_regionkey = b.n_regionkey and a.n_nationkey > b.n_nationkey order by 1
select n_name, r_name from nation positional join region -- one task
select n_name, u, i from nation, unnest(string_split(n_name, 'A')) with ordinality t(u, i) order by all
select n_name, word from nation right join (values (1, 'one'), (77, 'none')) v(k, word) on k = n_regionkey order by all
select range, count(n_name) from range(7) left join nation on range = n_regionkey group by 1 order by 1
select n_regionkey, geomean(n_nationkey + 1), arg_max(n_name, n_nationkey), max(n_name, 2), quantile_disc(n_nationkey, [0.1, 0.9]) from nation group by 1 order by 1
select count(*) from (from orders using sample 17 rows)
select count(*) between 1000 and 2000 from orders using sample 50% (bernoulli)
select count(*) from (select distinct if(n_nationkey % 2 = 0, 'a', 'A') collate nocase from nation) -- one task
select column_name, min, count from (summarize nation)

-- What dividing a table could change.
select avg(0.1), avg(0.1) = 0.1, avg(n_nationkey::hugeint), avg(to_days(n_nationkey::int)), avg(date '2020-01-01' + n_nationkey::int), avg(n_nationkey::float) from nation
select corr(l_tax, l_quantity), covar_pop(l_tax, l_quantity), sem(l_tax), approx_count_distinct(l_comment), bit_or(l_partkey) from lineitem
select count(*), count_if(true), avg(n_nationkey), approx_count_distinct(n_name), stddev(n_nationkey) from nation where n_comment = 'none' group by rollup (n_name)
select n_regionkey, sum(9007199254740993 + n_nationkey) from nation group by 1 order by 1
select row_number() over (), n_name from nation
select first(n_name), last(n_name), list(n_regionkey) from nation
select lower(n_name) from (from nation order by n_comment desc) where n_regionkey > 0 limit 9
select count(*) from nation union all select n_nationkey from nation union all select 7
select 1 from nation having count(*) > 20
select [0.0::double, -0.0::double, 'nan', '-nan', 'inf'][1 + n_regionkey] x, count(*) from nation group by 1 order by 2, 1 limit 1
select count(*) from (select distinct [interval 1 month, interval 30 day, interval 720 hour][1 + n_nationkey % 3] from nation)
select to_days(n_nationkey::int * 7) - to_months(n_regionkey::int) from nation order by 1
select count(*) from nation join region on n_regionkey::varchar = r_regionkey and n_regionkey::decimal(4, 1) = r_regionkey::decimal(20, 3)
select count(distinct t) from (select now() t from nation)
with w as (select n_name, random() r from nation) select count(*) from w a join w b using (n_name, r)
select null, [], row(n_name, 1), n_name::enum('PERU', 'it''s') from nation where n_name = 'PERU' order by n_comment
select length(n_name || ('a' || chr(0) || 'b')) from nation -- one task
select count(*) from (select ['ÿ', '¿x', 'ÿz', '😀', 'Ā'][1 + n_regionkey] s from nation order by 1 limit 20) where s like 'ÿ%' or s like '😀%'
select (n_nationkey * (0.1::double + 0.2))::varchar, (1 / 3)::float, (5e-324 * n_nationkey)::varchar, '\x00\xff'::blob, -0.0::double || n_name from nation
select count(*) from (select distinct [[0.0::double, -0.0::double, 'nan', '-nan', null][1 + n_regionkey]] from nation)
select count(*) from nation a join nation b on {'k': a.n_regionkey, 'n': null::int} = {'k': b.n_regionkey::int, 'n': null::int}
select count(*) from nation a join nation b on (a.n_regionkey, a.n_name) < (b.n_regionkey, b.n_name)
select n_name from nation where (n_regionkey, nullif(n_nationkey % 3, 0)) not in (select r_regionkey, nullif(r_regionkey, 2) from region) order by 1
select n_name, (n_regionkey, n_nationkey) in (select r_regionkey, nullif(r_regionkey, 1) from region) from nation order by 1
select n_name, ntile(4) over w, percent_rank() over w, nth_value(n_name, 2) over w from nation window w as (partition by n_regionkey % 2 order by n_name) order by 1
select n_name, sum(n_nationkey) over (order by n_regionkey groups 1 preceding exclude current row), count(distinct n_regionkey) over () from nation order by 1
select n_name, lead(nullif(n_regionkey, 1) ignore nulls) over (order by n_name), list(n_name order by n_comment) over (partition by n_regionkey) from nation order by 1
select sum(distinct n_regionkey) filter (n_nationkey > 9), count(*) filter (n_regionkey = 1), count(distinct n_regionkey) from nation
select count(distinct n_regionkey), avg(n_nationkey), max(n_name) from nation where n_nationkey < 0
select n_regionkey % 2, count(distinct (n_regionkey, n_name[1])), histogram(n_regionkey), mode(n_regionkey // 9) from nation group by 1 order by 1
select min(distinct n_regionkey), sum(distinct n_regionkey), sum(n_regionkey) from nation group by cube (n_nationkey % 2) order by all
select n_name from nation order by n_regionkey desc, n_name limit (select count(*) from region) offset 1 + 1 -- one task
select n_name from nation order by [n_regionkey, nullif(n_nationkey % 2, 0)] desc, {'s': n_name}
select x from (select [1.5::double, 'nan', '-inf', null, 'inf'] l, l[1 + n_regionkey] x from nation) order by x desc nulls last
select unnest([n_nationkey, 7]), unnest([n_name]), unnest({'a': n_regionkey}) from nation
select try(n_name::int), try_cast(n_nationkey * 20 as tinyint), if(n_regionkey = 0, 0, 10 // n_regionkey) from nation
select n_nationkey from nation join region on n_regionkey = r_regionkey or n_nationkey = r_regionkey order by 1
select a.n_name, b.n_name from nation a full join nation b on a.n_nationkey between b.n_nationkey + 20 and b.n_nationkey + 21 order by all
select n_regionkey::varchar::json j, count(*) from nation group by 1 order by 1
select timezone('Europe/Berlin', o_orderdate::timestamp) t, time_bucket(interval 7 day, o_orderdate) from orders order by o_orderkey limit 5
select n_name from nation where exists (from region where r_regionkey = n_regionkey and exists (from supplier where s_nationkey = n_nationkey and s_suppkey > r_regionkey)) order by 1
select distinct n_regionkey from nation order by n_regionkey desc limit 2
select count(*) from (select n_regionkey from nation limit 7) a, (select r_name from region offset 3) b
with recursive r(k) as (select n_nationkey from nation where n_name = 'PERU' union select n_regionkey from r join nation on n_nationkey = k) from r order by 1 -- one task
