package io.akkord.persistence.lease;

import io.akkord.api.internal.os.Procfs;
import java.io.IOException;

/**
 * Identifies a process so that a successor can prove that it has ended, and need not wait for its lease. Process ids can be
 * compared only within one boot of a kernel and one namespace, and other users' processes may be hidden. Only Linux reveals these.
 */
public final class ProcessIdentity {

    private static final String SCOPE = scope();

    /** It is empty where no proof is possible. */
    public static final String OWN =
            SCOPE.isEmpty() ? "" : SCOPE + ProcessHandle.current().pid();

    private ProcessIdentity() {}

    private static String scope() {
        try {
            return Procfs.userScope() + " process ";
        } catch (IOException | UnsupportedOperationException notLinux) {
            return "";
        }
    }

    /** Whether the process is known to run on another machine, in another container or as another user. */
    public static boolean isForeign(String process) {
        return SCOPE.isEmpty() ? !process.isEmpty() : !process.startsWith(SCOPE);
    }

    /** Whether the process is known to have ended. */
    public static boolean hasEnded(String process) {
        return !process.isEmpty()
                && !isForeign(process)
                && Procfs.isGone(Long.parseLong(process.substring(SCOPE.length())));
    }
}
