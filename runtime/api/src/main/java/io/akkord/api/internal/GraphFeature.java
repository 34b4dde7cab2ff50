package io.akkord.api.internal;

/**
 * The formats and algorithms that the stored graphs of earlier versions lack. Such a graph goes on as it began, so that a replay
 * finds its recorded calls and no partial result enters another algorithm. New graphs have all of them.
 */
public enum GraphFeature {
    /** Values with the names of their members. */
    VALUE_LAYOUTS(3),
    /** Exchanges without an edge for each pair. */
    EXCHANGES(3),
    /** The current names of tasks. */
    READABLE_KEYS(3),
    /** Queries that measure their stages. */
    ADAPTIVE_QUERIES(3),
    /** Lossless exchanges of rows. */
    TABLE_SHUFFLE(3),
    /** Sparse datasets. */
    SPARSE_DATASETS(3),
    /** The learning algorithms of release 0.3. */
    REVISED_LEARNERS(3),
    /** The attributes of a status that is a value. */
    ATTRIBUTES(4),
    /** Checking the input of a bag that overwrites it. */
    CHECKED_BAG_INPUTS(4),
    /** Parts in buckets that are hidden until their commit. */
    STAGED_PARTS(4),
    /** Options that are set to a default of release 0.2. */
    EXPLICIT_OPTIONS(4),
    /** Collections that record what they read in a workflow. */
    REPLAYABLE_COLLECTIONS(4),
    /** The declared types of columns in databases. */
    DATABASE_TABLES(4),
    /** Codecs, serializers and the values of libraries. */
    TYPE_CODECS(4),
    /** Streams that store their output. */
    STREAM_OUTBOX(4),
    /** Images as values, and images with 16 bits. */
    IMAGE_VALUES(4),
    /** Saves that refuse existing data. */
    PROTECTED_OUTPUTS(5),
    ;

    private final int version;

    GraphFeature(int version) {
        this.version = version;
    }

    /** Returns the first version that has this feature. */
    public int version() {
        return version;
    }

    public boolean isIn(int graphVersion) {
        return graphVersion >= version;
    }
}
