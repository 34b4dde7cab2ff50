package io.akkord.samples.bench.report;

/** The commands, rows and targets of the sections on tasks and clusters. */
final class RuntimeTables {

    private RuntimeTables() {}

    static Table tasks(Runs runs) {
        Lines merge = runs.of("bench merge");
        Lines zero = runs.of("bench merge --zero-worker");
        Lines submit = runs.of("bench submit", 3);
        Lines here = runs.of("bench latency");
        Lines across = runs.of("bench latency --workers 2");
        Lines transfer = runs.of("bench transfer --bytes 67108864");
        Lines startup = runs.of("bench startup");
        Figure million = submit.get("completeSeconds", "s");
        return Table.ofTargets()
                .row(
                        "100,000 tiny tasks on two workers, with a journal",
                        rate(merge).atLeast(150_000))
                .row(
                        "The same, if workers only acknowledge the tasks",
                        rate(zero).atLeast(300_000))
                .row("1,000,000 tasks on two workers, with a journal", million.atMost(12))
                .row(
                        "One task in one JVM, without a journal",
                        here.get("p50Micros", "µs").atMost(200))
                .row(
                        "One task across processes, without a journal",
                        across.get("p50Micros", "µs").atMost(1000))
                .row(
                        "Transfer rate of 64 MiB results, relative to a socket",
                        percent(transfer, "share").atLeast(70))
                .row(
                        "First result with `java -cp`",
                        startup.get("plainSeconds", "s").atMost(3))
                .row(
                        "First result with the `akkord` script",
                        startup.get("launcherSeconds", "s").atMost(1.5))
                .headline(Headline.TASKS, million, "");
    }

    static Table dask(Runs runs) {
        Lines all = runs.of("bench compare --only merge,latency --warm-seconds 15 --python " + Runs.PYTHON);
        Table table = new Table("Workload", "Akkord", "Dask", "Akkord's speed", "Target");
        duel(table, "Merging 10,000 tiny tasks", all.where("what", "merge"), "tasks/s", 100);
        duel(table, "One task", all.where("what", "latency"), "µs", 4);
        return table;
    }

    private static void duel(Table table, String label, Lines duel, String unit, double target) {
        table.row(
                label,
                duel.get("ours", unit),
                duel.get("peer", unit),
                duel.get("ratio", "×").atLeast(target));
    }

    static Table taskSize(Runs runs) {
        Lines plain = runs.of("bench taskbench --metg");
        Lines recorded = runs.of("bench taskbench --metg --durability recorded");
        Lines across = runs.of("bench taskbench --metg --workers 2");
        Lines empty = runs.of("bench taskbench --kernel empty");
        return Table.ofTargets()
                .row(
                        "METG in one JVM, without a journal",
                        plain.get("metgMicros", "µs").atMost(12))
                .row(
                        "METG in one JVM, with a journal",
                        recorded.get("metgMicros", "µs").atMost(15))
                .row(
                        "METG on two workers, without a journal",
                        across.get("metgMicros", "µs").atMost(100))
                .row("CPU time of an empty task in one JVM", empty.get("clientCpuMicrosPerTask", "µs"));
    }

    static Table memory(Runs runs) {
        Lines graph = runs.of("bench memory");
        Lines waiting = runs.of("bench waiting");
        return Table.ofTargets()
                .row(
                        "Heap for each of 1,000,000 tasks, without edges",
                        graph.get("bytesPerTaskWithoutEdges", "bytes").atMost(100))
                .row(
                        "Heap for each of 100,000 waiting graphs",
                        waiting.get("heapBytesPerGraph", "bytes").atMost(500))
                .row(
                        "Restart with these graphs, relative to an empty journal",
                        waiting.get("startRatioToEmpty", "×").atMost(2))
                .row(
                        "Time from a signal to the graph's completion",
                        waiting.get("signalToEndMillis", "ms").atMost(1000));
    }

    static Table cluster(Runs runs) {
        Lines failover = runs.of("run failover");
        Lines real = runs.of("bench cluster --workers 100 --kill 30");
        Lines standIns = runs.of("bench stand-ins");
        return Table.ofTargets()
                .row(
                        "Failover to another coordinator",
                        failover.get("recoverySeconds", "s").atMost(20))
                .row("100 workers join", real.get("joinSeconds", "s"))
                .row("A shuffle of 200 × 200 parts on 100 workers", real.get("exchangeSeconds", "s"))
                .row("A graph of one task on 100 workers", real.get("oneTaskGraphMillis", "ms"))
                .row("The loss of 30 workers is detected", real.get("secondsUntilNoticed", "s"))
                .row("An idle worker", real.get("idleCpuPercentPerWorker", "% of a core"))
                .row("The idle coordinator of 70 workers", real.get("idleCpuPercentOfCoordinator", "% of a core"))
                .row("Busy slots of 2,000 simulated workers", standIns.get("busyPercent", "%"))
                .row("The coordinator of these workers", standIns.get("cpuPercentOfCoordinator", "% of a core"));
    }

    static Table sharing(Runs runs) {
        Lines all = runs.of("bench sharing --only response,urgent,owners,broken");
        return new Table("Case", "Measurement", "Result")
                .row(
                        "`response`",
                        "Mean response time, relative to an ideal queue",
                        all.get("responseRatioToIdeal", "×"))
                .row("`urgent`", "Graphs that start before the urgent one", all.get("urgentOvertakenBy", ""))
                .row("`owners`", "The first user's share of the slots when alone", percent(all, "loneOwnerShare"))
                .row("`owners`", "The second user's share of the used slots", percent(all, "smallOwnerShare"))
                .row("`broken`", "Tasks that end without a result", all.get("failedTasks", ""));
    }

    private static Figure rate(Lines lines) {
        return lines.get("tasksPerSecond", "tasks/s");
    }

    private static Figure percent(Lines lines, String field) {
        return lines.get(field, "%").times(100);
    }
}
