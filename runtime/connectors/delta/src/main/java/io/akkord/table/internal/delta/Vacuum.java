package io.akkord.table.internal.delta;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.api.internal.Surroundings;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.internal.delta.files.DataFileNames;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import io.delta.kernel.internal.TableConfig;
import io.delta.kernel.internal.actions.DeletionVectorDescriptor;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Deletes the data files, change files and deletion vectors that no version within the retention period has, and the expired part of the log.
 *
 * <p>It lists the files, and then announces itself with the commit that directly follows the version by which it has judged them.
 * A write whose uncommitted files are in the list has begun before that commit, so it sees the commit and starts again.
 */
public final class Vacuum {
    private static final String CHANGES = "_change_data/";

    /** Where writers put data: into the table's directory, those of partitions, or those with a random prefix. */
    private static final Pattern DATA =
            Pattern.compile("(?s)(?:" + CHANGES + ")?(?:(?:[^/=]+=[^/]*|\\p{Alnum}{1,2})/)*[^/._][^/]*\\.parquet"
                    + "|(?:\\p{Alnum}+/)?deletion_vector_[-\\p{XDigit}]{36}\\.bin");

    private final DeltaLog log;
    private final TableAtVersion state;
    private final long tableRetention;
    private final long retention;

    private Vacuum(DeltaLog log, Workspace workspace, Optional<Duration> given) throws IOException {
        this.log = log;
        this.state = new TableAtVersion(log, log.version(Optional.empty()), workspace);
        this.tableRetention = state.setting(TableConfig.TOMBSTONE_RETENTION);
        this.retention = given.map(Duration::toMillis).orElse(tableRetention);
    }

    /** An effect that does no harm if it is repeated. Returns the number of files that it has deleted, without those of the log. */
    public static long run(DeltaWrite write, Optional<Duration> retention, boolean isForced)
            throws IOException, SQLException {
        List<StoredFile> files = dataFiles(write.openLog());
        Map<StoredFile, Long> times = new HashMap<>();
        while (true) {
            try (Workspace workspace = Workspace.open()) {
                Vacuum vacuum = new Vacuum(write.openLog(), workspace, retention);
                vacuum.requireAllowed(isForced);
                // The time of the commit may be later, because it follows the clocks of other writers.
                long now = Surroundings.timestamp();
                ObjectNode info = LoggedCommit.newInfo(vacuum.log, vacuum.state.definition(), LoggedCommit.VACUUM, now);
                List<StoredFile> unneeded = vacuum.unneeded(files, now, times);
                if (unneeded.isEmpty() || vacuum.announce(info)) {
                    Concurrently.map(unneeded, vacuum.log::delete);
                    new LogCleanup(vacuum.log, vacuum.state, now).run(Integer.MAX_VALUE);
                    return unneeded.size();
                }
            } catch (TableException e) {
                Committer.rethrowOutage(e);
            }
        }
    }

    /** Leaves out the files of other tables that lie within this one. */
    private static List<StoredFile> dataFiles(DeltaLog log) throws IOException {
        List<StoredFile> all = log.storage().files(log.location(), Integer.MAX_VALUE);
        int start = log.location().length() + 1;
        List<String> others = all.stream()
                .map(StoredFile::url)
                .filter(url -> url.indexOf("/_delta_log/", start) > 0)
                .map(url -> url.substring(0, url.indexOf("/_delta_log/", start) + 1))
                .distinct()
                .toList();
        return all.stream()
                .filter(file -> DATA.matcher(file.url().substring(start)).matches()
                        && others.stream().noneMatch(file.url()::startsWith))
                .toList();
    }

    private void requireAllowed(boolean isForced) {
        new WriterFeatures(log.location(), state.definition()).requireKnown();
        if (retention < 0 || (retention < tableRetention && !isForced)) {
            throw new TableException("The Delta table " + log.location() + " keeps files for "
                    + Duration.ofMillis(tableRetention).toHours()
                    + " hours, and a shorter period could delete files that queries are reading. If none is running, use"
                    + " forceVacuum or, in SQL, FORCE");
        }
    }

    /** @param times caches when the files of other programs were written */
    private List<StoredFile> unneeded(List<StoredFile> files, long now, Map<StoredFile, Long> times)
            throws IOException {
        Map<String, Long> neededUntil = neededUntil(
                now, files.stream().anyMatch(file -> file.url().startsWith(log.location() + "/" + CHANGES)));
        List<StoredFile> unneeded = new ArrayList<>();
        List<StoredFile> foreign = new ArrayList<>();
        for (StoredFile file : files) {
            Optional<Long> time = Optional.ofNullable(neededUntil.get(DeltaLog.nameOf(file)))
                    .or(() -> DataFileNames.startOfWrite(file.name()));
            if (time.isEmpty()) {
                foreign.add(file);
            } else if (time.get() <= now - retention) {
                unneeded.add(file);
            }
        }
        List<StoredFile> unknown =
                foreign.stream().filter(file -> !times.containsKey(file)).toList();
        List<Optional<Instant>> found = Concurrently.map(unknown, log.storage()::lastModified);
        for (int i = 0; i < unknown.size(); i++) {
            times.put(unknown.get(i), found.get(i).map(Instant::toEpochMilli).orElse(Long.MAX_VALUE));
        }
        // Other programs do not look for the announcement, so their writes always get the table's own period.
        foreign.stream()
                .filter(file -> times.getOrDefault(file, now) < now - Math.max(retention, tableRetention))
                .forEach(unneeded::add);
        return unneeded;
    }

    /** For each file that the log names, returns when it was removed from the table or, for a change file, committed. */
    private Map<String, Long> neededUntil(long now, boolean hasChangeFiles) throws IOException {
        Map<String, Long> times = new HashMap<>();
        state.forEachAction(action -> note(action.path(action.hasNonNull("add") ? "add" : "remove"), times));
        // Checkpoints forget a removal after the table's own period, and never name a change file.
        if (retention > tableRetention || hasChangeFiles) {
            long first = log.lastVersionUntil(now - Math.max(retention, tableRetention));
            if (first < 0 && log.oldestFrom(0) > 0 && retention > tableRetention) {
                throw new TableException("The log of the Delta table " + log.location() + " does not reach back "
                        + Duration.ofMillis(retention).toHours() + " hours; choose a shorter period");
            }
            for (LoggedCommit commit : LoggedCommit.after(Math.max(first, log.oldestFrom(0) - 1), log)) {
                commit.removals().forEach(removal -> note(removal, times));
                JsonNode time = commit.info().path("timestamp");
                if (time.isIntegralNumber()) {
                    commit.changeFiles().forEach(path -> times.merge(log.nameOf(path), time.asLong(), Math::max));
                }
            }
        }
        return times;
    }

    /** Several data files may share the file of their deletion vectors, which stays as long as any of them needs it. */
    private void note(JsonNode file, Map<String, Long> times) {
        if (!file.isObject()) {
            return;
        }
        long time = file.path("deletionTimestamp").asLong(Long.MAX_VALUE);
        times.merge(log.nameOf(LogActions.escaped(file.path("path").asText())), time, Math::max);
        JsonNode vector = file.path("deletionVector");
        if (vector.isObject()
                && !vector.path("storageType").asText().equals(DeletionVectorDescriptor.INLINE_DV_MARKER)) {
            String path = new DeletionVectorDescriptor(
                            vector.path("storageType").asText(),
                            vector.path("pathOrInlineDv").asText(),
                            Optional.empty(),
                            0,
                            0)
                    .getAbsolutePath(DeltaLog.ROOT);
            times.merge(log.nameOf(LogActions.escaped(path)), time, Math::max);
        }
    }

    private boolean announce(ObjectNode info) throws IOException {
        info.putObject("operationParameters")
                .put("defaultRetentionMillis", Long.toString(tableRetention))
                .put("specifiedRetentionMillis", Long.toString(retention));
        return log.create(log.latest() + 1, List.of(LoggedCommit.action(info)));
    }
}
