package io.akkord.samples.bench.report;

/** The commands, rows and targets of the sections on durable steps. */
final class StepTables {

    private static final String DBOS = "dbos";
    private static final String LEVELDB = "akkord-leveldb";
    private static final String POSTGRESQL = "akkord-postgresql";

    private StepTables() {}

    static Table paced(Runs runs) {
        Lines all = runs.of("bench steps --only paced").where("phase", "paced");
        Lines dbos = all.where("system", DBOS);
        Lines postgres = all.where("system", POSTGRESQL);
        Lines levelDb = all.where("system", LEVELDB);
        String ratio = "pacedRatioToDbos";
        return new Table("System", "Median", "p99", "Median relative to DBOS", "Target")
                .row(
                        "Akkord on PostgreSQL",
                        median(postgres),
                        p99(postgres),
                        postgres.get(ratio, "×").atMost(2))
                .row(
                        "Akkord on LevelDB",
                        median(levelDb),
                        p99(levelDb),
                        levelDb.get(ratio, "×").atMost(1))
                .row("DBOS", median(dbos), p99(dbos))
                .headline(Headline.STEP, median(postgres), "DBOS: " + median(dbos));
    }

    static Table concurrent(Runs runs) {
        Lines all = runs.of("bench steps --only concurrent").where("phase", "concurrent");
        Lines postgres = all.where("system", POSTGRESQL);
        Lines levelDb = all.where("system", LEVELDB);
        String ratio = "rateRatioToDbos";
        return new Table("System", "Workflows per second", "Relative to DBOS", "Target")
                .row(
                        "Akkord on PostgreSQL",
                        rate(postgres),
                        postgres.get(ratio, "×").atLeast(1.5))
                .row("Akkord on LevelDB", rate(levelDb), levelDb.get(ratio, "×"))
                .row("DBOS", rate(all.where("system", DBOS)));
    }

    static Table sequential(Runs runs) {
        Lines all = runs.of("bench steps --only sequential");
        Lines levelDb = all.where("system", LEVELDB);
        Lines postgres = all.where("system", POSTGRESQL);
        Table table = new Table("Workload", "Warm time", "Early, relative to DBOS", "Warm, relative to DBOS", "Target");
        row(table, "One step, LevelDB", levelDb.where("work", "one-effect"), 0.5);
        row(table, "One step, PostgreSQL", postgres.where("work", "one-effect"), 1);
        row(table, "1,000 steps with `flatMap`, LevelDB", levelDb.where("work", "flatMap"), 1);
        row(table, "1,000 steps with `flatMap`, PostgreSQL", postgres.where("work", "flatMap"), 1.5);
        row(table, "1,000 steps in one method, LevelDB", levelDb.where("work", "step-by-step"), 1);
        row(table, "1,000 steps in one method, PostgreSQL", postgres.where("work", "step-by-step"), 1.5);
        return table;
    }

    private static void row(Table table, String label, Lines phases, double target) {
        Lines warm = phases.where("phase", "warm");
        Figure early = phases.where("phase", "early").get("ratioToDbos", "×");
        table.row(label, median(warm), early, warm.get("ratioToDbos", "×").atMost(target));
    }

    private static Figure median(Lines system) {
        return system.get("medianMillis", "ms");
    }

    private static Figure p99(Lines system) {
        return system.get("p99Millis", "ms");
    }

    private static Figure rate(Lines system) {
        return system.get("workflowsPerSecond", "");
    }
}
