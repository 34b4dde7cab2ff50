package io.akkord.cluster.survival;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.concurrent.TimeUnit;

/** A program that computes one number after the other and prints each. */
public final class Counting {

    static final int NUMBERS = 40;

    private Counting() {}

    /** Gives a number back after a while. */
    public static int slowly(int number) throws InterruptedException {
        TimeUnit.MILLISECONDS.sleep(100);
        return number;
    }

    /** @param arguments where a coordinator listens; none for a cluster in this JVM */
    public static void main(String... arguments) {
        try (Session akkord = arguments.length == 0 ? Akkord.local() : Akkord.connect(arguments)) {
            for (int number = 0; number < NUMBERS; number++) {
                System.out.println(akkord.compute(Task.call(Counting::slowly, number)));
            }
        }
    }
}
