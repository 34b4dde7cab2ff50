package io.akkord.samples.bench.report;

/** The commands, rows and targets of the sections on tables, bags and streams. */
final class DataTables {

    static final int TPCH_SCALE = 3;

    private DataTables() {}

    static Table tables(Runs runs) {
        Lines all = runs.of("bench tables --only parquet,group-1k-csv,ten-rows" + Runs.WITH_PEERS);
        Table table = new Table("Query", "pandas", "Dask", "Spark", "Akkord", "Target");
        query(table, "CSV: group by 1,000 keys", all.where("case", "group-1k-csv"));
        query(table, "Parquet: group by 1,000 keys", all.where("case", "group-1k-parquet"));
        query(table, "Parquet: group by 1,000,000 keys", all.where("case", "group-1m-parquet"));
        query(table, "Parquet: join with 1,000,000 rows", all.where("case", "join-parquet"));
        query(table, "Parquet: sort and write", all.where("case", "sort-parquet"));
        Figure small = all.where("case", "ten-rows").get("seconds", "ms").times(1000);
        return table.row("A CSV file of only ten rows", "", "", "", small.atMost(100));
    }

    private static void query(Table table, String label, Lines query) {
        Figure pandas = query.peer("pandas").seconds();
        Figure dask = query.peer("dask").seconds();
        Figure spark = query.peer("spark").seconds();
        double target = Math.min(spark.value() / 3, Math.min(pandas.value(), dask.value()));
        table.row(label, pandas, dask, spark, query.seconds().atMost(target));
    }

    static Table tpch(Runs runs) {
        Lines all = runs.of("run tpch --scale 1 --workers 2 --warm 1", 5);
        return Table.ofTargets()
                .row("CPU time of DuckDB alone", all.get("duckdbCpuSeconds", "s"))
                .row(
                        "Akkord's first round, relative to DuckDB",
                        all.get("firstRoundCpuRatioToDuckdb", "×").atMost(2.5))
                .row(
                        "Akkord's second round, relative to DuckDB",
                        all.get("cpuRatioToDuckdb", "×").atMost(2));
    }

    static Table tpchPeers(Runs runs) {
        Lines ours = runs.of("run tpch --scale " + TPCH_SCALE + " --workers 2", 3);
        Lines peers = runs.of("bench tpch-peers --scale " + TPCH_SCALE + Runs.WITH_PEERS);
        Figure spark = peers.where("system", "spark").seconds();
        Figure duckDb = peers.where("system", "duckdb").seconds();
        return new Table("System", "Elapsed time", "Target")
                .row("Akkord on two workers", ours.seconds().atMost(spark.value() / 3))
                .row("Spark", spark)
                .row("DuckDB alone", duckDb)
                .headline(Headline.TPCH, ours.seconds(), "Spark: " + spark + ", DuckDB alone: " + duckDb);
    }

    static Table delta(Runs runs) {
        Lines merge = runs.of("bench delta --workers 2" + Runs.WITH_PEERS);
        Figure spark = merge.peer("spark").seconds();
        return new Table("Workload", "Spark", "Akkord", "Target")
                .row(
                        "Merging 100,000 rows into 20,000,000",
                        spark,
                        merge.seconds().atMost(spark.value() / 3));
    }

    static Table bag(Runs runs) {
        Lines all = runs.of("bench bag" + Runs.WITH_PEERS);
        Table table = new Table("Akkord's method", "Dask", "Spark", "Akkord", "Target");
        words(table, all, "frequencies");
        words(table, all, "reduceByKey");
        return table;
    }

    private static void words(Table table, Lines all, String way) {
        Lines count = all.where("way", way);
        Figure spark = count.peer("spark").seconds();
        table.row(
                "`" + way + "`",
                count.peer("dask").seconds(),
                spark,
                count.seconds().atMost(spark.value() / 2));
    }

    static Table streams(Runs runs) {
        Lines all = runs.of("bench stream --peers samples/verification/benchmarks/peers");
        Lines akkord = all.where("system", "Akkord");
        Lines kafka = all.where("system", "KafkaStreams");
        Table table = new Table("System", "Throughput", "p50 latency", "p99 latency");
        stream(table, "Akkord in one JVM, with a micro-batch every 100 ms", akkord);
        stream(table, "Hazelcast Jet, with a snapshot every second", all.where("system", "Jet"));
        stream(table, "Kafka Streams, with a commit every second (100 ms for latency)", kafka);
        return table.headline(Headline.STREAM, rate(akkord), "Kafka Streams: " + rate(kafka));
    }

    private static void stream(Table table, String label, Lines system) {
        table.row(label, rate(system), system.get("p50Millis", "ms"), system.get("p99Millis", "ms"));
    }

    private static Figure rate(Lines system) {
        return system.get("perSecond", "records/s");
    }
}
