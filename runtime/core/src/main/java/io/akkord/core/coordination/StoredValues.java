package io.akkord.core.coordination;

import io.akkord.core.coordination.Answer.Outcome;
import io.akkord.core.coordination.CoordinationEvent.ItemPut;
import io.akkord.core.coordination.CoordinationEvent.ItemTaken;
import io.akkord.core.coordination.CoordinationEvent.VariableSet;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The variables and the items of queues. They are bounded, as all of them are said again in one write. */
public final class StoredValues {

    public static final int MOST_VALUES = 10_000;
    public static final int MOST_MEBIBYTES = 16;

    private static final byte[] NONE = {};

    private final Map<String, byte[]> variables = new TreeMap<>();
    private final Map<String, Deque<byte[]>> queues = new TreeMap<>();
    private int count;
    private long bytes;

    StoredValues() {}

    void apply(CoordinationEvent event) {
        switch (event) {
            case VariableSet set -> {
                replaced(variable(set.name()), set.value());
                variables.compute(set.name(), (name, old) -> set.value().length == 0 ? null : set.value());
            }
            case ItemPut(var queue, var value) -> {
                replaced(NONE, value);
                queues.computeIfAbsent(queue, name -> new ArrayDeque<>()).add(value);
            }
            case ItemTaken(var queue) -> {
                Deque<byte[]> items = Objects.requireNonNull(queues.get(queue));
                replaced(items.remove(), NONE);
                if (items.isEmpty()) {
                    queues.remove(queue);
                }
            }
            case CoordinationEvent.CoordinationStarted _,
                    CoordinationEvent.CoordinationRestated _,
                    CoordinationEvent.LeaseBegun _,
                    CoordinationEvent.LeaseEnded _,
                    CoordinationEvent.AskAnswered _,
                    CoordinationEvent.AskForgotten _,
                    CoordinationEvent.RateUsed _ -> {}
        }
    }

    private void replaced(byte[] old, byte[] value) {
        count += Integer.signum(value.length) - Integer.signum(old.length);
        bytes += value.length - old.length;
    }

    private byte[] variable(String name) {
        return variables.getOrDefault(name, NONE);
    }

    /** Does what is asked, by facts that the recorder applies; empty if it has to wait. */
    Optional<Answer> answer(long number, Ask ask, Consumer<CoordinationEvent> recorder) {
        byte[] present = variable(ask.name());
        Deque<byte[]> items = queues.get(ask.name());
        if (ask.kind() == Ask.Kind.AWAIT ? present.length == 0 : ask.kind().takes() && items == null) {
            return Optional.empty();
        }
        if (ask.kind() == Ask.Kind.SWAP && !Arrays.equals(present, ask.expected())) {
            return Optional.of(new Answer(number, Outcome.DENIED, 0, present));
        }
        if (ask.kind() != Ask.Kind.PUT_BACK && !hasRoom(ask.kind() == Ask.Kind.PUT ? NONE : present, ask.value())) {
            return Optional.of(Answer.of(number, Outcome.FULL));
        }

        Answer answer = switch (ask.kind()) {
            case READ, AWAIT -> new Answer(number, Outcome.DONE, 0, present);
            case TAKE, BORROW ->
                new Answer(
                        number, Outcome.DONE, 0, Objects.requireNonNull(items).element());
            case COUNT -> new Answer(number, Outcome.DONE, items == null ? 0 : items.size(), NONE);
            default -> Answer.of(number, Outcome.DONE);
        };
        change(ask).ifPresent(recorder);
        return Optional.of(answer);
    }

    private static Optional<CoordinationEvent> change(Ask ask) {
        return switch (ask.kind()) {
            case WRITE, SWAP -> Optional.of(new VariableSet(ask.name(), ask.value()));
            case PUT, PUT_BACK -> Optional.of(new ItemPut(ask.name(), ask.value()));
            case TAKE, BORROW -> Optional.of(new ItemTaken(ask.name()));
            default -> Optional.empty();
        };
    }

    private boolean hasRoom(byte[] old, byte[] value) {
        return value.length <= old.length
                || ((old.length > 0 || count < MOST_VALUES)
                        && bytes + value.length - old.length <= (long) MOST_MEBIBYTES << 20);
    }

    void restate(Consumer<CoordinationEvent> facts) {
        variables.forEach((name, value) -> facts.accept(new VariableSet(name, value)));
        queues.forEach((name, items) -> items.forEach(item -> facts.accept(new ItemPut(name, item))));
    }
}
