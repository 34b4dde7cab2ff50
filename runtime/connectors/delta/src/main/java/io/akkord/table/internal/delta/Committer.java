package io.akkord.table.internal.delta;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.akkord.api.internal.Surroundings;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Concurrently;
import io.akkord.table.format.DeltaCommit;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.internal.source.sql.SqlTokens;
import io.akkord.table.internal.write.WriteOptions.Condition;
import io.akkord.table.schema.TableException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Appends a change to the log, at most once and only if it would be the same after the commits that have overtaken it.
 *
 * <p>Version n + 1 is created only after all versions up to n have been searched for the write's ID, and the store lets only one
 * writer create it. So however many attempts overlap, no two commits have that ID, and the history is serializable.
 */
public final class Committer {
    private static final int FILES_A_QUERY = 64;

    private final Change change;
    private final DeltaWrite write;
    private final List<LoggedCommit> history = new ArrayList<>();
    private boolean hasSeenFiles;
    private boolean needsCheckpoint;

    private Committer(Change change) {
        this.change = change;
        this.write = change.write();
    }

    /** An idempotent effect. It throws an {@link IOException} if it cannot tell the outcome, and is then to be repeated. */
    public static DeltaCommit commit(Change change) throws IOException, SQLException {
        Committer committer = new Committer(change);
        Optional<DeltaCommit> result = Optional.empty();
        while (result.isEmpty()) {
            try (Workspace workspace = Workspace.open()) {
                result = committer.tryNextVersion(change.write().openLog(), workspace);
            } catch (TableException e) {
                rethrowOutage(e);
            }
        }
        if (committer.needsCheckpoint) {
            CheckpointWriter.writeAfter(change.write(), result.get().version());
        }
        return result.get();
    }

    /** The kernel wraps the errors of the store, but they must not be recorded as a failure. */
    static void rethrowOutage(TableException failure) throws IOException {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof IOException outage
                    && !(cause instanceof JsonProcessingException
                            || cause instanceof FileNotFoundException
                            || cause instanceof NoSuchFileException)) {
                throw outage;
            }
        }
        throw failure;
    }

    /** How the message of a conflict begins. */
    static String conflictIn(String location) {
        return "Another writer has changed the Delta table " + location + " during this write: ";
    }

    private TableException conflict(String what) {
        return new TableException(
                conflictIn(write.location()) + what + ". Nothing was committed, so run the write again");
    }

    /** How the message begins if the log has expired during a write. */
    static String expiryIn(String location) {
        return "The log of the Delta table " + location + " no longer reaches back to the start of this write";
    }

    private TableException expired() {
        return new TableException(
                expiryIn(write.location()) + ", which may or may not have been committed; check the table"
                        + " before you write the rows again, and keep delta.logRetentionDuration longer than any write");
    }

    private Optional<DeltaCommit> tryNextVersion(DeltaLog log, Workspace workspace) throws IOException, SQLException {
        long latest = log.latest();
        long unread = write.since() + history.size() + 1;
        if (log.oldestFrom(unread) > unread) {
            throw expired();
        }
        history.addAll(LoggedCommit.after(unread - 1, log));
        Optional<DeltaCommit> own = history.stream()
                .flatMap(commit -> commit.resultOf(write.id()).stream())
                .findFirst();
        if (own.isPresent()) {
            return own;
        }
        Optional<TableAtVersion> state =
                latest < 0 ? Optional.empty() : Optional.of(new TableAtVersion(log, latest, workspace));
        List<LoggedCommit> overtaking = history.stream()
                .filter(commit -> commit.version() > write.version())
                .toList();
        requireSameTable(state, latest, overtaking);
        List<LoggedFile> removed = state.isPresent() ? filesToRemove(state.get(), overtaking) : List.of();
        requireNewFiles(log);
        DeltaCommit result = new DeltaCommit(
                latest + 1,
                rowsIn(change.added()),
                change.removal().isTotal() ? rowsIn(removed) : change.removal().rows(),
                change.newFiles().size(),
                removed.size());
        if (!log.create(result.version(), actions(log, result, removed))) {
            return Optional.empty();
        }
        // The version may have been free only because its commit had expired meanwhile, and then no reader sees this
        // one.
        if (latest >= 0 && log.storage().find(log.urlOfCommit(latest)).isEmpty()) {
            throw expired();
        }
        needsCheckpoint = state.isPresent() && CheckpointWriter.isDue(state.get(), result.version());
        return Optional.of(result);
    }

    private static long rowsIn(List<LoggedFile> files) {
        return files.stream()
                .mapToLong(LoggedFile::rows)
                .reduce(0, (sum, rows) -> sum < 0 || rows < 0 ? -1 : sum + rows);
    }

    private void requireSameTable(Optional<TableAtVersion> state, long latest, List<LoggedCommit> overtaking) {
        Optional<TableDefinition> former = change.base().table();
        if (former.isPresent() != state.isPresent() || latest < write.version()) {
            throw conflict(former.isEmpty() ? "it was created" : "it was deleted");
        } else if (former.isPresent()
                && !former.get().isSameAs(state.orElseThrow().definition())) {
            throw conflict("its columns or properties are different");
        } else if (change.base().isRead() && overtaking.stream().anyMatch(LoggedCommit::changesData)) {
            throw conflict("the rows that this write has read are outdated");
        } else if (!change.newFiles().isEmpty()
                && overtaking.stream().anyMatch(commit -> commit.vacuumsWritesOf(write.time()))) {
            throw conflict("a vacuum may have deleted the new files");
        }
    }

    private List<LoggedFile> filesToRemove(TableAtVersion state, List<LoggedCommit> overtaking)
            throws IOException, SQLException {
        Change.Removal removal = change.removal();
        if (removal.isTotal()) {
            return state.files(any -> true);
        }
        Set<String> replaced = Set.copyOf(removal.files());
        Set<String> arrived = removal.searched().isEmpty()
                ? Set.of()
                : overtaking.stream().flatMap(commit -> commit.added().stream()).collect(Collectors.toSet());
        if (replaced.isEmpty() && arrived.isEmpty()) {
            return List.of();
        }
        List<LoggedFile> live = state.files(file -> replaced.contains(file.id()) || arrived.contains(file.path()));
        List<LoggedFile> removed =
                live.stream().filter(file -> replaced.contains(file.id())).toList();
        if (removed.size() < replaced.size()) {
            throw conflict("it has replaced files that this write also replaces");
        }
        List<LoggedFile> unseen =
                live.stream().filter(file -> !replaced.contains(file.id())).toList();
        for (int from = 0; from < unseen.size(); from += FILES_A_QUERY) {
            requireNoMatch(
                    unseen.subList(from, Math.min(unseen.size(), from + FILES_A_QUERY)),
                    removal.searched().orElseThrow());
        }
        return removed;
    }

    private void requireNoMatch(List<LoggedFile> files, Condition searched) throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            for (Binding binding : searched.bindings()) {
                binding.bind(workspace);
            }
            SqlTokens tokens = new SqlTokens(searched.sql());
            boolean mayReadAny = tokens.mayCall("columns") || searched.sql().contains("#");
            String rows = FileScan.ofTable(write, change.table())
                    .of(files)
                    .open(workspace, column -> mayReadAny || tokens.mayRead(column));
            if (!workspace
                    .query("SELECT 1 FROM (" + rows + ") WHERE (" + searched.sql() + "\n) LIMIT 1", row -> true)
                    .isEmpty()) {
                throw conflict("it has added rows that this write may have to replace");
            }
        }
    }

    /** A commit that listed a missing or incomplete file would make the table unreadable. */
    private void requireNewFiles(DeltaLog log) throws IOException {
        if (!hasSeenFiles) {
            Concurrently.map(change.newFiles(), file -> requireComplete(file, log));
            hasSeenFiles = true;
        }
    }

    private static StoredFile requireComplete(LoggedFile file, DeltaLog log) throws IOException {
        String url = log.dataUrl(file.path());
        StoredFile found = log.storage()
                .find(url)
                .orElseThrow(
                        () -> new TableException("The new file " + url + " is missing, so nothing was committed. It was"
                                + " deleted, or the workers do not share the directory of the table"));
        if (found.size() != file.bytes()) {
            throw new TableException("The new file " + url + " has " + found.size() + " bytes instead of "
                    + file.bytes() + ", so nothing was committed; check the store, and run the write again");
        }
        return found;
    }

    private List<ObjectNode> actions(DeltaLog log, DeltaCommit result, List<LoggedFile> removed) throws IOException {
        TableDefinition table = change.table();
        ObjectNode info = LoggedCommit.newInfo(log, table, change.operation().name(), Surroundings.timestamp())
                .put("isolationLevel", "Serializable")
                .put(
                        "isBlindAppend",
                        !change.base().isRead() && change.removal().equals(Change.Removal.NONE));
        ObjectNode parameters = info.putObject("operationParameters");
        change.parameters().forEach(parameters::put);
        if (change.base().isRead() || change.removal().isTotal()) {
            parameters.put(LoggedCommit.ALL_ROWS, "true");
        }
        if (write.version() >= 0) {
            info.put("readVersion", write.version());
        }
        LoggedCommit.putResult(info, write.id(), result);
        List<ObjectNode> actions = new ArrayList<>(List.of(LoggedCommit.action(info)));
        Optional<TableDefinition> former = change.base().table();
        if (!former.map(TableDefinition::protocol).equals(Optional.of(table.protocol()))) {
            actions.add(table.protocol().action());
        }
        if (former.filter(table::isSameAs).isEmpty()) {
            actions.add(table.metadataAction());
        }
        change.transaction()
                .ifPresent(own -> actions.add(own.action(info.path("timestamp").asLong())));
        removed.forEach(
                file -> actions.add(file.removal(log, info.path("timestamp").asLong(), change.changesData())));
        change.newFilesFor(removed).forEach(file -> actions.add(file.addition(change.changesData())));
        return actions;
    }
}
