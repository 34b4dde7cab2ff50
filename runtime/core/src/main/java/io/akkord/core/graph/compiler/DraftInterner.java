package io.akkord.core.graph.compiler;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Task;
import io.akkord.api.internal.ApiAccess;
import io.akkord.api.internal.Awaited;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.UnicodeText;
import io.akkord.core.graph.PartColumn;

/**
 * Merges equal tasks (common subexpressions) by hash-consing, after Ershov 1958: the hash of a task is made of its
 * operation, options, key and arguments, where an argument counts by the hash of the task it comes from, so one look at
 * a table decides and no subgraph is compared twice. Only the tasks of Akkord's own operations, mergeable tasks and
 * those with keys take part. The hash of any other task is made of its id, which thereby goes into those of all that depend on it.
 */
final class DraftInterner {

    private static final long LITERAL = 0x6c69746572616c21L;
    private static final long PART = 0x7061727421212121L;
    private static final long KEYED = 0x6b65796564212121L;
    private static final long UNIQUE = 0x696d707572652121L;

    private final TaskRegistry registry;
    private final OperationTable operations;
    private final OptionsTable options;
    private final Drafts drafts;
    private final ContentHash hash = new ContentHash();

    DraftInterner(TaskRegistry registry, OperationTable operations, OptionsTable options, Drafts drafts) {
        this.registry = registry;
        this.operations = operations;
        this.options = options;
        this.drafts = drafts;
    }

    /** Id of the draft of this task, or of an equal one. */
    int draft(Task<?> task, int operation, DraftArguments arguments) {
        task.key().ifPresent(key -> requireUnicode("the key", key));
        int row = options.rowOf(task.options());
        boolean mayMerge = mayMerge(task, operation);
        if (mayMerge) {
            hashContent(task, operation, row, arguments);
        } else {
            hash.begin().add(UNIQUE, registry.nextId()).end();
        }
        int id = mayMerge ? registry.find(hash) : TaskRegistry.ABSENT;
        if (id < 0) {
            task.key().ifPresent(key -> requireFree(key, operation));
            drafts.add(operation, row, arguments);
            id = registry.add(hash);
            if (task.key().isPresent()) {
                registry.remember(task.key().get(), id, operation);
                drafts.addKey(id, task.key().get());
            }
        } else if (task.key().isEmpty() && operations.marksMerged(operation)) {
            drafts.merged().set(id);
        }
        registry.remember(task, id);
        return id;
    }

    /** A key names one task, so giving it twice is a request too. */
    private boolean mayMerge(Task<?> task, int operation) {
        return !task.options().impure()
                && (operations.isAlwaysMerged(operation)
                        || task.key().isPresent()
                        || ApiAccess.INSTANCE.isMergeable(task));
    }

    private void hashContent(Task<?> task, int operation, int optionsRow, DraftArguments arguments) {
        hash.begin();
        operations.addContent(operation, hash);
        options.addContent(optionsRow, hash);
        for (int i = 0; i < arguments.size(); i++) {
            int argument = arguments.get(i);
            if (argument >= 0) {
                registry.addContent(argument, hash);
                if (arguments.part(i) != PartColumn.WHOLE) {
                    hash.add(PART, arguments.part(i));
                }
            } else {
                hash.add(LITERAL, i).add(arguments.literals().get(~argument));
            }
        }
        task.key().ifPresent(key -> hash.add(KEYED, 0).add(key));
        if (task.kind() == Task.Kind.AWAIT && mayHaveChanged(task)) {
            hash.add(UNIQUE, ~drafts.firstId());
        }

        hash.end();
    }

    /** What another graph gives under a name is read anew in each submission. */
    private static boolean mayHaveChanged(Task<?> task) {
        return task.key().isEmpty()
                && ApiAccess.INSTANCE.awaited(task).orElseThrow() instanceof Awaited.Result result
                && !StandingGraphs.isScattered(result.graph().value());
    }

    private void requireFree(String key, int operation) {
        registry.findKey(key).ifPresent(other -> {
            String mine = operations.row(operation).displayName();
            String others = operations.row(other.operation()).displayName();
            throw new GraphRejectedException("two tasks have the key \"" + key + "\": "
                    + (mine.equals(others)
                            ? "both call " + mine + ", with different inputs or options"
                            : "one calls " + others + ", the other " + mine)
                    + "; give each its own key, or use one Task object for both and for their inputs");
        });
    }

    /** Half a surrogate pair has no UTF-8: it would come out as a question mark, and two such names as one. */
    static void requireUnicode(String what, String text) {
        if (!UnicodeText.isWellFormed(text)) {
            throw new GraphRejectedException(UnicodeText.describeLoneSurrogate(what, text));
        }
    }
}
