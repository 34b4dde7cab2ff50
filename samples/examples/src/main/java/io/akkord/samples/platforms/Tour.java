package io.akkord.samples.platforms;

import io.akkord.Akkord;
import io.akkord.LocalOptions;
import io.akkord.api.EffectToken;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Uses each part of Akkord once, in an empty working directory, and compares the result with the known one. The arguments name
 * the parts to run, or with a leading minus those to leave out. The exit code is 1 if a part fails.
 */
public final class Tour {

    /** These names differ only in letter case, or mean something else to Windows. */
    private static final List<String> AWKWARD_NAMES = List.of("bill-xY", "bill-Xy", "bill-xy", "nul", "bill.", "a:b");

    private final List<String> chosen;
    private final List<String> failed = new ArrayList<>();

    /** Computes a result whose text is compared. */
    interface Part {
        Object run(Session session) throws Exception;
    }

    private Tour(List<String> chosen) {
        this.chosen = chosen;
    }

    public static void main(String[] parts) {
        System.out.println(
                System.getProperty("os.name") + " " + System.getProperty("os.arch") + ", Java " + Runtime.version());
        Tour tour = new Tour(List.of(parts));
        try (Session session = Akkord.local()) {
            tour.visit("workflow", session, "parcel signed by Ada", Tour::workflow);
            tour.visit("names", session, "[0, 1, 2, 3, 4, 5]", Tour::storedResults);
            CollectionsTour.stops().forEach(stop -> tour.visit(stop.name(), session, stop.expected(), stop.part()));
        }
        if (tour.includes("reopen")) {
            try (Session session = Akkord.local()) {
                tour.visit("reopen", session, "[0, 1, 2, 3, 4, 5]", Tour::storedResults);
            }
        }
        if (tour.includes("processes")) {
            LocalOptions options =
                    LocalOptions.DEFAULT.withProcesses(1).withJavaOptions("-Xmx256m", "-XX:TieredStopAtLevel=1");
            try (Session session = Akkord.local(options)) {
                tour.visit("processes", session, "7", own -> own.compute(Task.call(Tour::large, 7))[0]);
            }
        }
        System.exit(tour.failed.isEmpty() ? 0 : 1);
    }

    private boolean includes(String name) {
        return chosen.contains(name)
                || (!chosen.contains("-" + name) && chosen.stream().allMatch(each -> each.startsWith("-")));
    }

    @SuppressWarnings("CatchAndPrintStackTrace") // The trace is the report.
    private void visit(String name, Session session, String expected, Part part) {
        if (!includes(name)) {
            return;
        }
        try {
            String found = String.valueOf(part.run(session));
            if (!found.equals(expected)) {
                throw new IllegalStateException("expected " + expected + ", but found " + found);
            }
            System.out.println("ok      " + name);
        } catch (Exception e) {
            failed.add(name);
            System.out.println("FAILED  " + name);
            e.printStackTrace(System.out);
        }
    }

    private static String workflow(Session session) {
        var delivery =
                session.submit("delivery:1", Task.call(Tour::deliver, "parcel").impure());
        session.signal("delivery:1", "signature", "Ada");
        return delivery.await();
    }

    /** A workflow that waits for the signal {@code signature}. */
    public static String deliver(String item) {
        Session session = Session.current();
        String sent = session.compute(Task.call(Tour::send, item).effect());
        return sent + " signed by " + session.compute(Task.awaiting("signature", String.class));
    }

    public static String send(String item) {
        return EffectToken.current().text().isEmpty() ? "nothing" : item;
    }

    /** Returns a result that is too large for the journal, and so gets a file. */
    public static byte[] large(int content) {
        byte[] bytes = new byte[2 << 20];
        Arrays.fill(bytes, (byte) content);
        return bytes;
    }

    private static List<Byte> storedResults(Session session) {
        List<Byte> contents = new ArrayList<>();
        for (String name : AWKWARD_NAMES) {
            contents.add(session.compute(
                            name, Task.call(Tour::large, contents.size()).effect())[0]);
        }
        return contents;
    }
}
