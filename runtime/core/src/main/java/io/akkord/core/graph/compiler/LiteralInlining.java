package io.akkord.core.graph.compiler;

import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import java.util.BitSet;
import java.util.stream.IntStream;

/**
 * Undoes what was done for sharing's sake: a literal that became a task because it is large goes back into the arguments
 * of the task that uses it, if only one does, as a whole, and nobody else asked for it. A task that returns tasks keeps it as an
 * input, as only that can be passed on without travelling again.
 */
final class LiteralInlining {

    private LiteralInlining() {}

    /**
     * Inlines.
     *
     * @param pinned rows that have a key or are outputs
     * @return rows that are no tasks any more
     */
    static BitSet apply(Drafts drafts, OperationTable operations, BitSet pinned) {
        BitSet candidates = new BitSet();
        for (int row = 0; row < drafts.size(); row++) {
            if (!pinned.get(row) && operations.kind(drafts.operation(row)) == OperationSpec.Kind.CONSTANT) {
                candidates.set(row);
            }
        }
        candidates.andNot(usedAgain(drafts, candidates));
        if (!candidates.isEmpty()) {
            candidates.andNot(readAsTasks(drafts, operations));
            inline(drafts, candidates);
        }
        return candidates;
    }

    private static BitSet usedAgain(Drafts drafts, BitSet candidates) {
        BitSet used = new BitSet();
        BitSet again = new BitSet();
        for (int place = 0; place < (candidates.isEmpty() ? 0 : drafts.argumentCount()); place++) {
            int row = drafts.rowOfArgument(place);
            if (row >= 0 && candidates.get(row)) {
                (used.get(row) || drafts.part(place) != PartColumn.WHOLE ? again : used).set(row);
            }
        }
        return again;
    }

    private static BitSet readAsTasks(Drafts drafts, OperationTable operations) {
        BitSet read = new BitSet();
        for (int row = 0; row < drafts.size(); row++) {
            if (operations.kind(drafts.operation(row)).refersToInputs() || drafts.isOfExchange(row)) {
                IntStream.range(drafts.start(row), drafts.end(row))
                        .map(drafts::rowOfArgument)
                        .filter(input -> input >= 0)
                        .forEach(read::set);
            }
        }
        return read;
    }

    private static void inline(Drafts drafts, BitSet constants) {
        for (int place = 0; place < drafts.argumentCount(); place++) {
            int row = drafts.rowOfArgument(place);
            if (row >= 0 && constants.get(row)) {
                drafts.replaceArgument(place, drafts.argument(drafts.start(row)));
            }
        }
    }
}
