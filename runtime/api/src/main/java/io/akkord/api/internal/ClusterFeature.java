package io.akkord.api.internal;

/**
 * Lists the stored formats, messages and algorithms that a node may use only from a certain cluster version on, in the order
 * of these versions. The last line defines the newest version of this build.
 *
 * <p>Only versions are stored and sent, so a feature can be renamed. A released version never gains a feature.
 */
public enum ClusterFeature {
    CHECKED_REPLAY(3, "checked replays"),
    CODE_FINGERPRINTS(3, "fingerprints of single operations"),
    INSTANCES(3, "operations that use beans or other instances"),
    VALUE_LAYOUTS(3, "values with the names of their members"),
    CHOICES(3, "first, within, recover or onCancel"),
    CLEAN_UP(3, "clean-ups after a cancellation"),
    RECORDED_RETRIES(3, "recorded retries"),
    TYPED_SIGNALS(3, "signals that are checked and returned"),
    EXPOSED_VALUES(3, "exposed values"),
    EXTENDED_CRON(3, "the extended syntax of schedules"),
    PERMIT_PRECEDENCE(3, "priorities at concurrency limits"),
    EXCHANGES(3, "exchanges without an edge for each pair"),
    GROWTH_FROM_PARTS(3, "Parts.flatMap"),
    READABLE_KEYS(3, "the current names of tasks"),
    FREE_NAMES(3, "names of graphs with any characters"),
    GRAPH_INDEX(3, "the index of graphs"),
    KEPT_NAMES(3, "names that outlive their histories"),
    GRAPH_RETRY(3, "the retry of a graph"),
    PAUSE(3, "pausing a graph or expediting its retries"),
    CODE_REPLACEMENT(3, "the replacement of sent code"),
    CODE_DOWNLOAD(3, "reading the code that was sent with a graph"),
    OPERATOR_REQUESTS(3, "inspecting and controlling running tasks"),
    SIGN_IN(3, "signing in"),
    STREAM_STATE_FILES(3, "streams with state files"),
    QUERY_LABELS(3, "labels of queries"),
    SQL_BINDINGS(3, "macros, time zones and dynamic pivots"),
    ADAPTIVE_QUERIES(3, "queries that measure their stages"),
    TABLE_SHUFFLE(3, "lossless exchanges of rows"),
    SPARSE_DATASETS(3, "sparse datasets"),
    REVISED_LEARNERS(3, "the learning algorithms of release 0.3"),
    ATTRIBUTES(4, "attributes of submissions and statuses"),
    CHECKED_BAG_INPUTS(4, "checking the input of a bag that overwrites it"),
    STAGED_PARTS(4, "parts in buckets that are hidden until their commit"),
    EXPLICIT_OPTIONS(4, "options that are set to a default of release 0.2"),
    STORE_WAITS(4, "declaring a stored result lost"),
    SCHEDULE_POLICIES(4, "policies, backfills and triggers of schedules"),
    LAMBDA_SUCCESSORS(4, "naming the successor of a lambda"),
    REPLAYABLE_COLLECTIONS(4, "collections that record what they read in a workflow"),
    CALL_HEADERS(4, "sagas, shielded steps and tasks that several calls share"),
    LARGE_CALLS(4, "calls of more than 256 KiB"),
    DECLARED_NAMES(4, "workflows and steps with declared names"),
    FURTHER_RUNS(4, "further runs under one name, and updates"),
    WORKFLOW_RESET(4, "running a workflow again from a step"),
    LOAD_REPORTS(4, "reports of the load and the stalled tasks of workers"),
    ALLOCATION(4, "pools, priorities of graphs and tasks with several slots"),
    WORKER_HEALTH(4, "retries on other workers"),
    COORDINATOR_LEASES(4, "leases of coordinators"),
    DATABASE_STORE(4, "results and code in the database"),
    DATABASE_TABLES(4, "writing tables to databases, and the types of their columns"),
    LOST_COMMITS(4, "resuming after lost commits"),
    OUTBOX(4, "starts and signals in a transaction"),
    DELTA_WRITES(4, "writing Delta Lake tables"),
    TYPE_CODECS(4, "codecs, serializers and the values of libraries"),
    STREAM_OUTBOX(4, "streams that store their output"),
    IMAGE_VALUES(4, "images as values, and images with 16 bits"),
    COMMIT_TIMES(4, "one time for all events of a commit"),
    PROTECTED_OUTPUTS(5, "saves that refuse existing data"),
    ;

    private final int version;
    private final String description;

    ClusterFeature(int version, String description) {
        this.version = version;
        this.description = description;
    }

    /** Returns the first cluster version that has this feature. */
    public int version() {
        return version;
    }

    public boolean isIn(int clusterVersion) {
        return clusterVersion >= version;
    }

    /** Explains that the cluster lacks this feature, and what to do. */
    public String refusal() {
        return refusal(description);
    }

    /** Explains that the cluster lacks this feature for a particular use, such as "a macro". */
    public String refusal(String use) {
        return "the cluster's version is too old for " + use + ", which needs cluster version " + version
                + "; once all its nodes run this release, run: akkord upgrade";
    }
}
