package io.akkord.storage.internal;

import io.akkord.storage.internal.store.Entry;
import io.akkord.storage.internal.store.LocalStore;
import io.akkord.storage.internal.store.Location;
import io.akkord.storage.internal.store.Permissions;
import io.akkord.storage.internal.store.RenamingStore;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Carries the permissions of a folder's content over to the content that replaces it. A folder takes those of the old folder with
 * its path, and a file takes what the old files in that folder had in common. Without such a predecessor, they take what all old
 * folders, or all old files, had in common.
 */
final class FolderPermissions {
    private static final int ALL_FOR_OWNER = 0700;
    private static final int GROUP_WRITES = 0020;
    private static final int ALL_FOR_GROUP = 0070;
    private static final int INHERITS_GROUP = 02000;

    /** The key of what all have in common. Other keys are paths within the folder, each empty or beginning with a slash. */
    private static final String ANYWHERE = "*";

    private final RenamingStore store;
    private final Map<String, Permissions> folders = new HashMap<>();
    private final Map<String, Permissions> files = new HashMap<>();

    private FolderPermissions(RenamingStore store) {
        this.store = store;
    }

    /** If the target exists, makes a folder for its new content that only the target's writers can enter. */
    static void makeStaging(RenamingStore store, Location target, Location staging) throws IOException {
        Permissions old = store.permissions(target).orElse(null);
        if (old != null) {
            store.makeFolders(staging);
            Permissions made = store.permissions(staging).orElse(old);
            int mode = ALL_FOR_OWNER
                    | ((old.mode() & GROUP_WRITES) == 0 ? 0 : ALL_FOR_GROUP)
                    | (old.mode() & INHERITS_GROUP);
            new Permissions(mode, made.owner(), old.group()).applyTo(store, staging);
        }
    }

    static void copy(RenamingStore store, Location target, Location fresh) throws IOException {
        Entry old = store.stat(target).orElse(null);
        if (old != null) {
            FolderPermissions permissions = new FolderPermissions(store);
            permissions.read(old, "");
            permissions.apply(Entry.folder(fresh), "");
        }
    }

    /** @param path of a file, that of its folder */
    private void read(Entry old, String path) throws IOException {
        Map<String, Permissions> kind = old.isFolder() ? folders : files;
        store.permissions(old.location()).ifPresent(found -> {
            kind.merge(path, found, Permissions::and);
            kind.merge(ANYWHERE, found, Permissions::and);
        });
        if (old.isFolder() && LocalStore.real(old.location()).equals(old.location())) {
            for (Entry child : store.children(old.location())) {
                if (!Glob.isHidden(child.location().name())) {
                    read(child, pathOf(child, path));
                }
            }
        }
    }

    private void apply(Entry fresh, String path) throws IOException {
        for (Entry child : fresh.isFolder() ? store.children(fresh.location()) : List.<Entry>of()) {
            apply(child, pathOf(child, path));
        }
        Map<String, Permissions> kind = fresh.isFolder() ? folders : files;
        Permissions kept = kind.getOrDefault(path, kind.get(ANYWHERE));
        if (kept != null) {
            // The owner must be able to rename a folder, and to repeat a commit in it.
            kept.withMode(kept.mode() | (fresh.isFolder() ? ALL_FOR_OWNER : 0)).applyTo(store, fresh.location());
        }
    }

    private static String pathOf(Entry child, String parent) {
        return child.isFolder() ? parent + "/" + child.location().name() : parent;
    }
}
