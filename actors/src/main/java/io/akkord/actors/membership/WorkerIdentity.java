package io.akkord.actors.membership;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Names a worker's process so that another process on the same machine can tell whether it is gone: {@code
 * machine-pid-start}. The machine part is made of the kernel's boot id and the process namespace, so that containers do
 * not mistake each other's process ids for their own.
 */
public final class WorkerIdentity {

    private static final String UNKNOWN = "other";

    /** Place of the start time among the fields of {@code /proc/pid/stat} that come behind the name. */
    private static final int START = 19;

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
        if (MACHINE.equals(UNKNOWN)
                || parts.length < 3
                || !parts[0].equals(MACHINE)
                || parts[2].equals(UNKNOWN)
                || !parts[1].matches("[0-9]{1,18}")) {
            return false;
        }
        long pid = Long.parseLong(parts[1]);
        try {
            return !startOf(pid).equals(parts[2]);
        } catch (IOException e) {
            // This process may have no file descriptor to spare. ProcessHandle would need one too.
            return Files.notExists(Path.of("/proc/" + pid));
        }
    }

    private static String ownStart() {
        try {
            return startOf(ProcessHandle.current().pid());
        } catch (IOException notLinux) {
            return UNKNOWN;
        }
    }

    /**
     * When a process started, in the kernel's ticks since the machine did: unlike the time of day, they stay the same when the
     * clock is set.
     */
    private static String startOf(long pid) throws IOException {
        String stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return Long.toString(Long.parseLong(fields[START]), Character.MAX_RADIX);
    }

    private static String machine() {
        try {
            String boot =
                    Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).trim();
            String namespace =
                    Files.readSymbolicLink(Path.of("/proc/self/ns/pid")).toString();
            return Integer.toHexString((boot + namespace).hashCode());
        } catch (IOException notLinux) {
            return UNKNOWN;
        }
    }
}
