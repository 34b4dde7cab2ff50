package io.akkord.table.internal.query;

import io.akkord.api.Task;
import io.akkord.api.internal.Recorded;
import io.akkord.api.internal.Redaction;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Location;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * The files from which cached rows were computed. A commit detects only the changes since its write began, so a write that
 * replaces these files asks here about earlier ones. Safe for use by several threads.
 */
public final class Origin {
    private static final Set<Origin> IN_USE = Collections.newSetFromMap(new WeakHashMap<>());

    private final Runner runner;
    private final Relation relation;
    private final List<StoredFile> files;

    /** The places with some of the files that the same session has written since. */
    private final Set<Location> rewritten = ConcurrentHashMap.newKeySet();

    private Origin(Runner runner, Relation relation, List<StoredFile> files) {
        this.runner = runner;
        this.relation = relation;
        this.files = files;
    }

    /** Returns the origins for rows that are being cached, including those of the cached rows that their query reads. */
    public static List<Origin> of(Runner runner, Relation relation, Query query) {
        List<Origin> origins = new ArrayList<>(within(relation));
        Origin own = new Origin(runner, relation, filesOf(query));
        if (!own.files.isEmpty()) {
            origins.add(own);
            synchronized (IN_USE) {
                IN_USE.add(own);
            }
        }
        return List.copyOf(origins);
    }

    /** Fails if overwriting a file or directory with these rows would undo what was written there since. */
    public static void requireCurrent(Runner writer, Relation rows, String url) {
        within(rows).forEach(origin -> origin.check(Location.of(url), writer.notices()));
    }

    /** Tells the writes of the same session from those of others. */
    public static void noteWrite(Runner writer, String url) {
        List<Origin> all;
        synchronized (IN_USE) {
            all = List.copyOf(IN_USE);
        }
        Location target = Location.of(url);
        for (Origin origin : all) {
            if (origin.runner.session().equals(writer.session())
                    && !below(target, origin.files).isEmpty()) {
                origin.rewritten.add(target);
            }
        }
    }

    private void check(Location target, Notices notices) {
        Set<StoredFile> read = below(target, files);
        if (read.isEmpty() || isUnchanged(target, read)) {
            return;
        }
        String place = Redaction.message(target.toString());
        boolean isOwn = rewritten.stream().anyMatch(own -> own.contains(target) || target.contains(own));
        if ((!isOwn && runner.name().isEmpty()) || isStrict(target)) {
            throw new TableException(place + " was changed by " + (isOwn ? "this program" : "another writer")
                    + " after rows were cached from it, and keeps that data; cache the rows again, or call"
                    + " discardChanges() on the writer to replace it");
        }
        notices.warn(place + " is overwritten with rows that were cached from it before it last changed; cache them"
                + " again if that change is to be kept");
    }

    /** A target that was deleted has nothing to lose. */
    private boolean isUnchanged(Location target, Set<StoredFile> read) {
        Runner unnamed = runner.unnamed();
        try {
            return read.equals(below(target, filesOf(new Planning(unnamed, true).of(relation))));
        } catch (TableException failure) {
            if (QueryErrors.isUnreachable(failure)) {
                throw failure;
            }
            return !isStrict(target)
                    || read.containsAll(unnamed.compute(
                            unnamed.labels().step("check"),
                            Task.call(Origin::filesAt, target.toString()).impure()));
        }
    }

    /** A workflow that has overwritten the target must do so again when it is replayed. */
    private static boolean isStrict(Location target) {
        return Recorded.patched("the comparison of " + Redaction.message(target.toString()) + " with cached rows");
    }

    public static List<StoredFile> filesAt(String url) throws IOException {
        try {
            return Storage.guarded().list(url);
        } catch (NoSuchFileException gone) {
            return List.of();
        }
    }

    private static List<StoredFile> filesOf(Query query) {
        return query.sources().stream()
                .flatMap(source -> ListedValues.of(source.listing()).files().stream())
                .toList();
    }

    private static Set<StoredFile> below(Location target, List<StoredFile> files) {
        return files.stream()
                .filter(file -> target.contains(Location.of(file.url())))
                .collect(Collectors.toSet());
    }

    private static List<Origin> within(Relation result) {
        List<Origin> origins = new ArrayList<>();
        Set<Relation> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Relation> open = new ArrayDeque<>(List.of(result));
        while (!open.isEmpty()) {
            Relation next = open.pop();
            if (!seen.add(next)) {
                continue;
            }
            if (next instanceof Relation.Computed rows) {
                origins.addAll(rows.origins());
            } else if (next instanceof Relation.Select select) {
                open.addAll(new TreeMap<>(select.tables()).values());
            } else if (next instanceof Relation.EachPartition each) {
                open.add(each.input());
            }
        }
        return origins.stream().distinct().toList();
    }
}
