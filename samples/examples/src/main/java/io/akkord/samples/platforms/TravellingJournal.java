package io.akkord.samples.platforms;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Base64;
import java.util.List;
import java.util.Random;

/**
 * Fills one journal on several machines in turn. Each run checks the results that all earlier runs were told, adds as many as
 * its argument says, and halts without closing the journal. With the argument {@code finish}, it completes the workflow that has
 * been waiting since the first run.
 */
public final class TravellingJournal {

    private static final int KILLED = 137;
    private static final Path TOLD = Path.of("told.txt");

    private TravellingJournal() {}

    /** Returns another text at each call, so a repeated effect would be noticed. It is small enough for the journal. */
    public static String draw(int bytes) {
        byte[] random = new byte[bytes];
        new Random().nextBytes(random);
        return Base64.getEncoder().encodeToString(random);
    }

    public static void main(String[] args) throws IOException {
        List<String> told = Files.exists(TOLD) ? Files.readAllLines(TOLD) : List.of();
        try (Session session = Akkord.local()) {
            var delivery = session.submit(
                    "delivery", Task.call(Tour::deliver, "journal").impure());
            for (int n = 0; n < told.size(); n++) {
                if (!session.attach("draw-" + n, String.class).await().equals(told.get(n))) {
                    throw new IllegalStateException("the result of draw-" + n + " has changed");
                }
            }
            System.out.println(told.size() + " earlier results are unchanged");
            if (args[0].equals("finish")) {
                session.signal("delivery", "signature", "Ada");
                System.out.println(delivery.await());
                return;
            }
            for (int n = told.size(); n < told.size() + Integer.parseInt(args[0]); n++) {
                String text = session.compute(
                        "draw-" + n, Task.call(TravellingJournal::draw, 24_000).effect());
                Files.writeString(TOLD, text + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            }
            Runtime.getRuntime().halt(KILLED);
        }
    }
}
