package io.akkord.samples.bench.report;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/**
 * A marked block of the performance page. Its function asks for all commands before it reads a figure, so that a mistake
 * in a table can be corrected without measuring again.
 */
enum Section {
    TASKS(6, RuntimeTables::tasks),
    DASK(5, RuntimeTables::dask, "dask"),
    TASK_SIZE(4, RuntimeTables::taskSize),
    MEMORY(5, RuntimeTables::memory),
    STEPS_PACED(2, StepTables::paced),
    STEPS_CONCURRENT(5, StepTables::concurrent),
    STEPS_SEQUENTIAL(10, StepTables::sequential),
    TABLES(6, DataTables::tables, "pandas", "dask", "pyspark"),
    TPCH(6, DataTables::tpch),
    TPCH_PEERS(9, DataTables::tpchPeers, "pyspark"),
    DELTA(2, DataTables::delta, "pyspark"),
    BAG(3, DataTables::bag, "dask", "pyspark"),
    STREAMS(5, DataTables::streams),
    LEARN(7, NumericTables::learn, "sklearn", "lightgbm"),
    NETWORK(2, NumericTables::network),
    ARRAYS(2, NumericTables::arrays, "dask", "numpy"),
    IMAGES(2, NumericTables::images, "dask", "cv2"),
    INFERENCE(4, NumericTables::inference, "ray"),
    CLUSTER(6, RuntimeTables::cluster),
    SHARING(4, RuntimeTables::sharing);

    /** How long it is expected to take on two cores, once its input files exist. */
    final int minutes;

    final Function<Runs, Table> table;

    /** The Python modules whose versions are noted under the table. */
    final List<String> modules;

    Section(int minutes, Function<Runs, Table> table, String... modules) {
        this.minutes = minutes;
        this.table = table;
        this.modules = List.of(modules);
    }

    /** Returns its name on the command line, on the page and in the directory of a run. */
    String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
