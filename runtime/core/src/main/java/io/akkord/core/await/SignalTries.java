package io.akkord.core.await;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Gives the types that each try to send one signal carries. A signal without a key adds marks, which say that its graph may forget its id,
 * and how long ago its first try was. No wait asks for such a type. Safe for use by several threads.
 */
public final class SignalTries {
    private static final String FORGETTABLE = "~no key";
    private static final String AGE = "~age ";

    private final List<String> types;
    private final boolean isForgettable;
    private final LongSupplier nanos;
    private boolean hasTried;
    private long firstTry;

    /** @param nanos the sender's monotonic clock */
    public SignalTries(List<String> types, boolean isForgettable, LongSupplier nanos) {
        this.types = List.copyOf(types);
        this.isForgettable = isForgettable;
        this.nanos = nanos;
    }

    /** Returns the types for a try that is sent now. */
    public synchronized List<String> next() {
        if (!isForgettable || types.isEmpty()) {
            return types;
        }
        List<String> marked = new ArrayList<>(types);
        marked.add(FORGETTABLE);
        if (hasTried) {
            marked.add(AGE + (nanos.getAsLong() - firstTry) / 1_000_000);
        } else {
            hasTried = true;
            firstTry = nanos.getAsLong();
        }
        return List.copyOf(marked);
    }

    static boolean isForgettable(List<String> types) {
        return types.contains(FORGETTABLE);
    }

    /** Returns the milliseconds since the first try, or -1 unless this is a repetition of a signal without a key. */
    static long ageOf(List<String> types) {
        return types.stream()
                .filter(type -> type.startsWith(AGE) && type.matches(AGE + "\\d{1,18}"))
                .mapToLong(type -> Long.parseLong(type.substring(AGE.length())))
                .findFirst()
                .orElse(-1);
    }
}
