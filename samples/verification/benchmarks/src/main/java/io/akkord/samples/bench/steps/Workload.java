package io.akkord.samples.bench.steps;

/** What is timed. Each is one named workflow, from the call to its result. */
enum Workload {
    ONE_EFFECT("one-effect"),
    FLAT_MAP("flatMap"),
    STEP_BY_STEP("step-by-step"),
    /** Annotated methods, submitted and then awaited, as in the tutorial. */
    TUTORIAL("tutorial");

    final String label;

    Workload(String label) {
        this.label = label;
    }

    /** How many effects it has if sequences have this length. */
    int steps(int length) {
        return this == ONE_EFFECT ? 1 : length;
    }
}
