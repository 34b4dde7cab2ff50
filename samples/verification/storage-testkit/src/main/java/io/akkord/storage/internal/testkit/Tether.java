package io.akkord.storage.internal.testkit;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** Runs the main class that is its first argument until its input ends, as it does when the parent dies. */
final class Tether {
    private Tether() {}

    public static void main(String[] arguments) throws ReflectiveOperationException {
        Thread watch = new Thread(Tether::endWithInput, "tether");
        watch.setDaemon(true);
        watch.start();
        // Threads of a server that came up by half would keep it alive.
        Thread.currentThread().setUncaughtExceptionHandler((main, failure) -> {
            main.getThreadGroup().uncaughtException(main, failure);
            Runtime.getRuntime().halt(1);
        });
        Object rest = Arrays.copyOfRange(arguments, 1, arguments.length);
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, rest);
    }

    private static void endWithInput() {
        try {
            System.in.transferTo(OutputStream.nullOutputStream());
            Runtime.getRuntime().halt(0);
        } catch (IOException e) {
            Runtime.getRuntime().halt(1);
        }
    }
}
