package io.akkord.actors.membership;

import io.akkord.api.internal.os.ProcessLocks;
import io.akkord.api.internal.os.Procfs;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names a worker's process so that another process on the same machine can tell whether it is gone: {@code
 * machine-pid-start}. The machine part is made of the kernel's boot id and the process namespace, so that containers do
 * not mistake each other's process ids for their own. Where only {@link ProcessLocks} can tell, the id is {@code
 * lock-pid-token}.
 */
public final class WorkerIdentity {

    private static final String UNKNOWN = "other";

    private static final String BY_LOCK = "lock";

    private static final String MACHINE = machine();
    private static final String OWN_START = ownStart();

    private static final Set<String> RETIRED = ConcurrentHashMap.newKeySet();

    private WorkerIdentity() {}

    /** The worker of a local session in this process has ended for good, so a later session need not wait for it. */
    public static void retire(String workerId) {
        RETIRED.add(workerId);
    }

    public static boolean isRetired(String workerId) {
        return RETIRED.contains(workerId);
    }

    /** The id of a worker in this process; {@code serial} tells several in one process apart. */
    public static String ofThisProcess(int serial) {
        return MACHINE + "-" + ProcessHandle.current().pid() + "-" + OWN_START + (serial == 0 ? "" : "-" + serial);
    }

    /** Whether the worker's process is known to have ended: it ran on this machine and is not there any more. */
    public static boolean isKnownDead(String workerId) {
        String[] parts = workerId.split("-");
        if (parts.length < 3
                || !parts[0].equals(MACHINE)
                || parts[2].equals(UNKNOWN)
                || !parts[1].matches("[0-9]{1,18}")) {
            return false;
        }
        long pid = Long.parseLong(parts[1]);
        if (MACHINE.equals(BY_LOCK)) {
            return ProcessLocks.ofThisUser().hasEnded(pid, parts[2]);
        }
        try {
            return !startOf(pid).equals(parts[2]);
        } catch (IOException e) {
            // This process may have no file descriptor to spare.
            return Procfs.isGone(pid);
        }
    }

    private static String ownStart() {
        try {
            return MACHINE.equals(BY_LOCK)
                    ? ProcessLocks.ofThisUser().register()
                    : startOf(ProcessHandle.current().pid());
        } catch (IOException e) {
            return UNKNOWN;
        }
    }

    private static String startOf(long pid) throws IOException {
        return Long.toString(Procfs.startOf(pid), Character.MAX_RADIX);
    }

    private static String machine() {
        try {
            return Integer.toHexString(Procfs.pidScope().replace(" ", "").hashCode());
        } catch (IOException notLinux) {
            return BY_LOCK;
        }
    }
}
