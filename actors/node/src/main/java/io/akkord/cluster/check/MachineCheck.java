package io.akkord.cluster.check;

import com.sun.management.OperatingSystemMXBean;
import com.sun.management.UnixOperatingSystemMXBean;
import io.akkord.actors.node.NodeSettings;
import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import io.akkord.execution.checkpoint.DurableFiles;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Checks whether this machine has what a node needs. Nothing is left behind, and no directory is made. */
public final class MachineCheck {

    /** LevelDB alone keeps up to 1,000 files open, and the transfer channel as many connections. */
    private static final long AMPLE_DESCRIPTORS = 4096;

    private static final long FEWEST_DESCRIPTORS = 1024;
    private static final int TRIAL_BYTES = 4096;

    private MachineCheck() {}

    /** Writes and syncs a file in the directory, or in the one in which it would be made. */
    public static Finding writable(Check check, String setting, Path directory) {
        Path there = existing(directory);
        Path trial = there.resolve(".akkord-trial-" + UUID.randomUUID());
        try {
            try {
                DurableFiles.write(trial, file -> file.write(ByteBuffer.allocate(TRIAL_BYTES)));
            } finally {
                Files.deleteIfExists(trial);
            }
            return check.ok(directory + (there.equals(directory) ? " can be written" : " can be created"));
        } catch (IOException e) {
            return check.failed("the directory " + directory + " of " + setting + " cannot be written ("
                    + (Files.isDirectory(there) ? e : there + " is not a directory")
                    + "); create it for this user, or set "
                    + setting + " to another directory");
        }
    }

    private static Path existing(Path directory) {
        Path above = directory.getParent();
        return Files.exists(directory) || above == null ? directory : existing(above);
    }

    /** One finding for each directory that the node fills. */
    public static List<Finding> disks(NodePlan plan) {
        NodeSettings.Storage storage = plan.settings().storage();
        boolean coordinates = plan.is(Role.COORDINATOR);
        String limit = coordinates ? "akkord.storage.stop-admission-below" : "akkord.storage.pause-dispatch-below";
        long least =
                coordinates ? storage.limits().admission() : storage.limits().dispatch();
        List<Finding> findings = new ArrayList<>();
        if (coordinates && plan.database().isEmpty()) {
            findings.add(
                    plan.minFreeSpace() > least
                            ? space(storage.journal(), plan.minFreeSpace(), "akkord.journal.min-free-space")
                            : space(storage.journal(), least, limit));
            findings.add(disk("akkord.storage.snapshots", storage.snapshots(), least, limit));
        }
        storage.checkpoints().directory().ifPresent(directory -> findings.add(space(directory, least, limit)));
        if (plan.is(Role.WORKER)) {
            findings.add(disk(
                    "akkord.storage.spill",
                    storage.spill(),
                    storage.limits().dispatch(),
                    "akkord.storage.pause-dispatch-below"));
        }
        return findings;
    }

    private static Finding disk(String setting, Path directory, long least, String limit) {
        Finding writable = writable(Check.DISK, setting, directory);
        return writable.isFailure() ? writable : space(directory, least, limit);
    }

    private static Finding space(Path directory, long least, String limit) {
        long free = existing(directory).toFile().getUsableSpace();
        String has = directory + " has " + mebibytes(free) + " free";
        return free >= least
                ? Check.DISK.ok(has)
                : Check.DISK.failed(has + ", less than " + limit + ", " + mebibytes(least)
                        + ". Free up space, or use a directory on another disk");
    }

    /** Of a node whose JVM has the options of this one. */
    public static Finding memory(NodePlan plan) {
        long machine = ManagementFactory.getOperatingSystemMXBean() instanceof OperatingSystemMXBean system
                ? system.getTotalMemorySize()
                : Long.MAX_VALUE;
        NodeSettings.Worker worker = plan.settings().worker();
        long heap = Runtime.getRuntime().maxMemory();
        return plan.is(Role.WORKER)
                ? memory(machine, heap, worker.memoryLimit(), worker.workingMemory())
                : memory(machine, heap, 0, 0);
    }

    /** Tables take their working memory beside the heap. */
    static Finding memory(long machine, long heap, long results, long working) {
        if (results >= heap) {
            return Check.MEMORY.failed("akkord.worker.memory-limit is " + mebibytes(results) + ", but the heap has "
                    + mebibytes(heap) + ", and would be full before results spill. Lower it, or raise -Xmx");
        }
        String has = "the maximum heap size is " + mebibytes(heap);
        if (heap + working > machine) {
            return Check.MEMORY.warning(has + (working > 0 ? " and tables " + mebibytes(working) : "")
                    + ", but this machine or container has " + mebibytes(machine)
                    + ", so that the process may be killed. Lower -Xmx or akkord.worker.working-memory");
        }
        return Check.MEMORY.ok(has + " of " + mebibytes(machine));
    }

    public static Finding fileDescriptors() {
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? fileDescriptors(system.getMaxFileDescriptorCount())
                : Check.FILE_DESCRIPTORS.skipped("this system reports no limit");
    }

    static Finding fileDescriptors(long most) {
        String has = "a process may open " + most + " files and connections";
        if (most >= AMPLE_DESCRIPTORS) {
            return Check.FILE_DESCRIPTORS.ok(has);
        }
        String text = has + ". Allow at least " + AMPLE_DESCRIPTORS + ": ulimit -n, or LimitNOFILE in a systemd unit";
        return most >= FEWEST_DESCRIPTORS ? Check.FILE_DESCRIPTORS.warning(text) : Check.FILE_DESCRIPTORS.failed(text);
    }

    private static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%,d MiB", bytes >> 20);
    }
}
