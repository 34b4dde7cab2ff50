package io.akkord.samples.bench.report;

/** A row of the README's table, which is found by its first cell. */
enum Headline {
    TASKS("One million tasks, with a journal"),
    STEP("A durable step on PostgreSQL, 20 per second"),
    TPCH("TPC-H at scale " + DataTables.TPCH_SCALE),
    STREAM("A windowed sum on Kafka, exactly-once"),
    FOREST("A random forest on 100,000 rows"),
    BOOSTING("Boosting on 100,000 rows");

    final String label;

    Headline(String label) {
        this.label = label;
    }
}
