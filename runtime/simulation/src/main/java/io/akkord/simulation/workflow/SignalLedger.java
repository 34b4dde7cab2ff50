package io.akkord.simulation.workflow;

import static io.akkord.simulation.check.Checks.require;

import io.akkord.simulation.check.Invariant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Follows each signal from its sender to its reader. A signal's value is its number, from 1 on. */
public final class SignalLedger {
    /** @param fits whether it has the type that the waits want */
    public record Signal(int number, String name, boolean fits) {}

    private final List<Signal> sent = new ArrayList<>();
    private final BitSet recorded = new BitSet();

    /** By signal, the task that stands for its reader. */
    private final Map<Integer, Integer> readers = new HashMap<>();

    public Signal next(String name, boolean fits) {
        sent.add(new Signal(sent.size() + 1, name, fits));
        return sent.get(sent.size() - 1);
    }

    void recorded(int number) {
        require(Invariant.SIGNAL_IS_ONCE, !recorded.get(number), () -> "signal " + number + " is recorded twice");
        recorded.set(number);
    }

    public void acknowledged(Signal signal) {
        require(
                Invariant.NO_SIGNAL_IS_LOST,
                recorded.get(signal.number()),
                () -> "signal " + signal.number() + " is acknowledged and is not in the journal");
    }

    /** A wait is run with a signal. */
    void arrived(long number, String name) {
        Signal signal = sent.get((int) number - 1);
        require(
                Invariant.SIGNAL_IS_ONCE,
                signal.fits() && signal.name().equals(name),
                () -> signal + " is given to a wait for \"" + name + "\"");
    }

    /** User code has got a value, which may be a signal. */
    void delivered(long value, int reader) {
        if (value >= 1 && value <= sent.size()) {
            int first = readers.computeIfAbsent((int) value, number -> reader);
            require(
                    Invariant.SIGNAL_IS_ONCE,
                    first == reader,
                    () -> "signal " + value + " is delivered to the tasks " + first + " and " + reader);
        }
    }

    /** @param unread how many signals the graph shows as unread */
    void checkEnd(int unread) {
        require(
                Invariant.NO_SIGNAL_IS_LOST,
                recorded.cardinality() == readers.size() + unread,
                () -> "of the signals " + recorded + ", " + new TreeSet<>(readers.keySet()) + " are delivered and "
                        + unread + " are shown as unread");
    }
}
