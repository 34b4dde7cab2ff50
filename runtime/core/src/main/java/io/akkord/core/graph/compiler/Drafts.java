package io.akkord.core.graph.compiler;

import io.akkord.api.GraphRejectedException;
import io.akkord.core.collection.IntColumn;
import io.akkord.core.graph.PartColumn;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * The tasks of one compilation before they have numbers, as columns. An argument is the id of the task whose result it
 * is, or {@code ~i} for the literal {@code i}; ids of this compilation begin at {@link #firstId}, smaller ones belong
 * to tasks that earlier segments have.
 */
final class Drafts {

    /** Most arguments, so that edges and what is counted along with them fit an int. */
    private static final int MOST_ARGUMENTS = Integer.MAX_VALUE / 2;

    /** Most bytes of literals, so that the encoded segment fits one array with room to grow. */
    private static final int MOST_LITERAL_BYTES = 1 << 29;

    /** Step, position and length of a literal take at most this much beside its value. */
    private static final int LITERAL_FRAME = 15;

    private final int firstId;
    private final IntColumn operations = new IntColumn();
    private final IntColumn options = new IntColumn();
    private final IntColumn offsets = new IntColumn();
    private final IntColumn arguments = new IntColumn();
    private final PartColumn parts = new PartColumn();
    private final List<byte[]> literals = new ArrayList<>();
    private final IntColumn keyedIds = new IntColumn();
    private final List<String> keys = new ArrayList<>();

    /** The ids that equal tasks were merged into, also those of earlier segments. */
    private final BitSet merged = new BitSet();

    private final BitSet ofExchanges = new BitSet();
    private long literalBytes;

    Drafts(int firstId) {
        this.firstId = firstId;
        offsets.add(0);
    }

    void add(int operation, int optionsRow, DraftArguments taskArguments) {
        requireRoom(taskArguments);
        if (taskArguments.isOfExchange()) {
            ofExchanges.set(size());
        }
        operations.add(operation);
        options.add(optionsRow);
        int shift = literals.size();
        for (int i = 0; i < taskArguments.size(); i++) {
            int argument = taskArguments.get(i);
            parts.set(arguments.size(), taskArguments.part(i));
            arguments.add(argument >= 0 ? argument : argument - shift);
        }
        literals.addAll(taskArguments.literals());
        offsets.add(arguments.size());
    }

    private void requireRoom(DraftArguments more) {
        if ((long) arguments.size() + more.size() > MOST_ARGUMENTS) {
            throw new GraphRejectedException(
                    "the graph has more than " + MOST_ARGUMENTS + " edges; split it into several graphs");
        }
        for (byte[] literal : more.literals()) {
            literalBytes += literal.length + LITERAL_FRAME;
        }
        if (literalBytes > MOST_LITERAL_BYTES) {
            throw new GraphRejectedException("the literals of the graph take more than " + MOST_LITERAL_BYTES
                    + " bytes; let a task load such values instead of passing them as literals");
        }
    }

    /** Ids are given in ascending order. */
    void addKey(int id, String key) {
        keyedIds.add(id);
        keys.add(key);
    }

    /** Whether a row is an exchange or reads one. It has no literals then, because their positions would not be those of its arguments. */
    boolean isOfExchange(int row) {
        return ofExchanges.get(row);
    }

    BitSet merged() {
        return merged;
    }

    IntColumn keyedIds() {
        return keyedIds;
    }

    List<String> keys() {
        return keys;
    }

    int size() {
        return operations.size();
    }

    int firstId() {
        return firstId;
    }

    int operation(int row) {
        return operations.get(row);
    }

    int options(int row) {
        return options.get(row);
    }

    int start(int row) {
        return offsets.get(row);
    }

    int end(int row) {
        return offsets.get(row + 1);
    }

    /** The argument at a place between {@link #start} and {@link #end}. */
    int argument(int place) {
        return arguments.get(place);
    }

    /** Row of the task here whose result is the argument at a place; negative if it is another or a literal. */
    int rowOfArgument(int place) {
        return arguments.get(place) - firstId;
    }

    /** The part that the argument at a place names, or {@link PartColumn#WHOLE}. */
    int part(int place) {
        return parts.get(place);
    }

    void replaceArgument(int place, int argument) {
        arguments.set(place, argument);
    }

    int argumentCount() {
        return arguments.size();
    }

    byte[] literal(int argument) {
        return literals.get(~argument);
    }
}
