package io.akkord.persistence.lease;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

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
            if (!Files.readSymbolicLink(Path.of("/proc/self"))
                    .toString()
                    .equals(Long.toString(ProcessHandle.current().pid()))) {
                return "";
            }
            return String.join(
                    " ",
                    Files.readString(Path.of("/proc/sys/kernel/hostname")).strip(),
                    Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip(),
                    Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString(),
                    "user " + Files.getAttribute(Path.of("/proc/self"), "unix:uid"),
                    "process ");
        } catch (IOException | UnsupportedOperationException notLinux) {
            return "";
        }
    }

    /** Whether the process is known to run on another machine, in another container or as another user. */
    public static boolean isForeign(String process) {
        return SCOPE.isEmpty() ? !process.isEmpty() : !process.startsWith(SCOPE);
    }

    static boolean hasEnded(String process) {
        return !process.isEmpty()
                && !isForeign(process)
                && Files.notExists(Path.of("/proc", process.substring(SCOPE.length())));
    }
}
