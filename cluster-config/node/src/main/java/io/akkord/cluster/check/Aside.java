package io.akkord.cluster.check;

/** For checks that wait for the network while something else goes on. */
public final class Aside {

    private Aside() {}

    /** Runs on a thread of its own, which keeps no program from ending. */
    public static void run(Runnable check) {
        Thread thread = new Thread(check, "akkord-check");
        thread.setDaemon(true);
        thread.start();
    }
}
