package io.akkord.table.internal.delta;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Task;
import io.akkord.table.format.DeltaCommit;
import io.akkord.table.internal.job.Commit;
import io.akkord.table.internal.job.Destination;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.util.List;

/**
 * A Delta table as the output of a job.
 *
 * @param mayCreate whether the table may be missing
 */
public record DeltaDestination(String location, boolean mayCreate) implements Destination<DeltaWrite, DeltaCommit> {

    /** For the effects that change a table. An outage leaves their outcome unknown, so they wait for hours. */
    static final RetryPolicy PATIENTLY =
            RetryPolicy.tries(1_000).on(IOException.class).except(AccessDeniedException.class);

    private static final int MOST_ATTEMPTS = 20;

    @Override
    public String label() {
        return location;
    }

    @Override
    public Class<DeltaWrite> writeType() {
        return DeltaWrite.class;
    }

    @Override
    public Task<DeltaWrite> begin(List<DeltaWrite> earlier) {
        return Task.call(DeltaWrite::begin, location, earlier.stream().findFirst(), mayCreate)
                .impure();
    }

    @Override
    public Task<Commit<DeltaCommit>> commitOf(DeltaWrite write) {
        return Task.call(DeltaDestination::find, write).impure();
    }

    public static Commit<DeltaCommit> find(DeltaWrite write) throws IOException {
        DeltaLog log = write.openLog();
        long first = log.oldestFrom(write.version() + 1) - 1;
        return LoggedCommit.after(first, log).stream()
                .flatMap(commit -> commit.resultOf(write.id()).stream())
                .findFirst()
                .map(Commit::done)
                .orElse(first > write.version() ? Commit.forgotten() : Commit.absent());
    }

    @Override
    public Task<Boolean> isIntact(DeltaWrite write, DeltaCommit result) {
        return Task.call(DeltaDestination::hasCommit, write, result.version()).impure();
    }

    /** Later commits are what a table is for, so they count only if the write has replaced all rows or has read the table. */
    public static boolean hasCommit(DeltaWrite write, long version) throws IOException {
        DeltaLog log = write.openLog();
        if (version > log.latest() || version < log.oldestFrom(version)) {
            return version <= log.latest();
        }
        LoggedCommit own = LoggedCommit.read(version, log.commitFile(version), log);
        return own.resultOf(write.id()).isPresent()
                && !(own.concernsAllRows()
                        && LoggedCommit.after(version, log).stream().anyMatch(LoggedCommit::changesData));
    }

    /** Returns whether a vacuum since the start of a write may have deleted files that it reads, and it has not committed. */
    public static boolean wasVacuumed(DeltaWrite write) throws IOException {
        List<LoggedCommit> commits = LoggedCommit.after(write.version(), write.openLog());
        return commits.stream().anyMatch(commit -> commit.vacuumsWritesOf(write.time()))
                && commits.stream()
                        .allMatch(commit -> commit.resultOf(write.id()).isEmpty());
    }

    @Override
    public boolean owns(String input) {
        return input.equals(location);
    }

    @Override
    public boolean startsAgainAfter(TableException failure, int failures) {
        return failures < MOST_ATTEMPTS
                && String.valueOf(failure.getMessage()).startsWith(Committer.conflictIn(location));
    }
}
