package io.akkord.samples.bench.stream;

import java.io.IOException;

/** A system that runs the two jobs. Each reads clicks as JSON from a topic, and writes JSON to another, exactly once. */
interface Contender {

    enum Job {
        /** The {@code count} and the {@code value} of each user's clicks in each second. */
        SUMS,
        /** Those clicks that cost less than ten cents, as they are. */
        CHEAP
    }

    String name();

    /** It runs until it is closed. */
    Running start(Job job, String servers, String from, String to) throws IOException;

    interface Running extends AutoCloseable {

        /** Throws if it has failed. */
        void requireAlive();

        @Override
        void close();
    }
}
