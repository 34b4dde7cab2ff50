package io.akkord.persistence.results;

import io.akkord.persistence.postgres.JournalPool;
import java.io.IOException;

/** Runs statements that each commit by themselves, and waits for them. */
interface RowConnections {

    <T> T call(JournalPool.Work<T> work) throws IOException;
}
