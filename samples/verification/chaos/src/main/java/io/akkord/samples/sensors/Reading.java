package io.akkord.samples.sensors;

import java.time.Duration;
import java.util.SplittableRandom;

/** What a device measures in one second, and what is wrong with it. */
record Reading(int device, long sequence, long millis, long value, Fault fault) {

    /** The oracle's queries use these names. */
    enum Fault {
        NONE,
        /** The message is cut off, and fails in the decoder. */
        GARBLED,
        /** The clock is a day ahead. */
        FUTURE,
        /** The clock has fallen back to 1970, so the reading is too late for its window. */
        ANCIENT,
        /** The note has a character that PostgreSQL rejects. */
        NUL
    }

    private static final int SECONDS_BETWEEN_RESETS = 10;

    /** Among each 500 devices, one clock is a day ahead, one is three minutes behind, and one is reset now and then. */
    static Reading of(int device, long sequence, long beginMillis) {
        SplittableRandom random = new SplittableRandom(device * 1_000_003L + sequence);
        long value = random.nextLong(1, 100_000);
        long millis = beginMillis + sequence * 1_000 + device % 1_000;
        if (device % 500 == 1) {
            return new Reading(device, sequence, millis + Duration.ofDays(1).toMillis(), value, Fault.FUTURE);
        }
        if (device % 500 == 2) {
            return new Reading(device, sequence, millis - Duration.ofMinutes(3).toMillis(), value, Fault.NONE);
        }
        if (device % 500 == 3 && sequence > 0 && sequence % SECONDS_BETWEEN_RESETS == 0) {
            return new Reading(device, sequence, sequence * 1_000, value, Fault.ANCIENT);
        }
        long turn = (device + 7 * sequence) % 1_000;
        return new Reading(
                device, sequence, millis, value, turn == 20 ? Fault.GARBLED : turn == 40 ? Fault.NUL : Fault.NONE);
    }

    /** The note identifies the reading in a dead letter. */
    String json() {
        String whole = "{\"note\": \"#" + device + "-" + sequence + "#" + (fault == Fault.NUL ? "\\u0000" : "")
                + "\", \"device\": " + device + ", \"sequence\": " + sequence + ", \"millis\": " + millis
                + ", \"value\": " + value + "}";
        return fault == Fault.GARBLED ? whole.substring(0, whole.indexOf("millis")) : whole;
    }

    String csv() {
        return device + "," + sequence + "," + millis + "," + value + "," + fault;
    }
}
