package io.akkord.storage.internal.store;

import java.io.IOException;
import java.nio.file.AccessDeniedException;

/**
 * Who may use a file or a folder.
 *
 * @param mode as for {@code chmod}
 * @param owner in the store's own terms, as is the group
 */
public record Permissions(int mode, String owner, String group) {
    private static final int OWNER = 0700;
    private static final int GROUP = 0070;
    private static final int OTHERS = 0007;

    public Permissions withMode(int other) {
        return new Permissions(other, owner, group);
    }

    /** Returns permissions that give the group and others no more than either of the two does. */
    public Permissions and(Permissions other) {
        Permissions both = withMode((mode & other.mode) | ((mode | other.mode) & OWNER));
        return group.equals(other.group) ? both : both.withMode(both.modeForAnotherGroup());
    }

    /** Gives these permissions to what this process has created, as far as it may, and never grants more instead. */
    public void applyTo(RenamingStore store, Location created) throws IOException {
        Permissions before = store.permissions(created).orElse(this);
        boolean hasGroup = before.group.equals(group) || succeeds(() -> store.setGroup(created, group));
        int granted = hasGroup ? mode : modeForAnotherGroup();
        if (granted != before.mode) {
            // Some mounts, such as those of FAT or SMB, have fixed modes.
            succeeds(() -> store.setMode(created, granted));
        }
        if (!before.owner.equals(owner)) {
            succeeds(() -> store.setOwner(created, owner));
        }
    }

    /** Any user may be inside or outside of another group, so both classes get only what both had. */
    private int modeForAnotherGroup() {
        int shared = (mode >> 3) & mode & OTHERS;
        return (mode & ~(GROUP | OTHERS)) | (shared << 3) | shared;
    }

    private static boolean succeeds(Retries.Action change) throws IOException {
        try {
            change.run();
            return true;
        } catch (AccessDeniedException e) {
            return false;
        }
    }
}
