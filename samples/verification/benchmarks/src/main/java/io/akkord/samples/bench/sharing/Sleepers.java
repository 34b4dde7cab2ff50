package io.akkord.samples.bench.sharing;

import io.akkord.api.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The operations of the benchmark. They occupy a slot without using a processor. Each takes a number that distinguishes
 * its tasks, because equal pure tasks would run only once.
 */
public final class Sleepers {

    /** The run time of all tasks that are not part of a trace. */
    static final long MILLIS = 500;

    private static final long POLL_MILLIS = 20;
    private static final String GATE = "gate-is-open";

    private Sleepers() {}

    /** Sleeps for the given time. */
    public static int sleep(int number, long millis) throws InterruptedException {
        Thread.sleep(millis);
        return number;
    }

    /**
     * Notes its start in a log, and sleeps once the gate beside that log is open. The gate lets a queue build up however
     * slowly the graphs are submitted.
     */
    public static int sleepBehindGate(int number, String log) throws IOException, InterruptedException {
        Starts.note(Path.of(log));
        while (!Files.exists(Path.of(log).resolveSibling(GATE))) {
            Thread.sleep(POLL_MILLIS);
        }
        return sleep(number, MILLIS);
    }

    /** Sleeps, except in the broken process, where it notes its start in a log and throws at once. */
    public static int sleepUnlessBroken(int number, long brokenPid, String log)
            throws IOException, InterruptedException {
        if (ProcessHandle.current().pid() == brokenPid) {
            Starts.note(Path.of(log));
            throw new IOException("the benchmark makes every task fail in process " + brokenPid);
        }
        return sleep(number, MILLIS);
    }

    static Task<Integer> behindGate(int number, Path log) {
        return Task.call(Sleepers::sleepBehindGate, number, log.toString());
    }

    static void openGateBeside(Path log) throws IOException {
        Files.createFile(log.resolveSibling(GATE));
    }
}
