package io.akkord.core.graph;

import io.akkord.api.EffectToken;
import java.util.Arrays;

/**
 * Tells tasks apart that got the same number, because the journal lost the commit that numbered the first one. Each mark is a part of
 * the effect tokens from its first task on, so the tasks that survived a loss keep their tokens.
 *
 * @param firstTasks in ascending order
 */
public record TokenMarks(int[] firstTasks, long[] marks) {

    public static final TokenMarks NONE = new TokenMarks(new int[0], new long[0]);

    public boolean isEmpty() {
        return marks.length == 0;
    }

    /** A previous mark that no task has used is replaced. */
    public TokenMarks with(int firstTask, long mark) {
        int last = !isEmpty() && firstTasks[marks.length - 1] == firstTask ? marks.length - 1 : marks.length;
        TokenMarks more = new TokenMarks(Arrays.copyOf(firstTasks, last + 1), Arrays.copyOf(marks, last + 1));
        more.firstTasks[last] = firstTask;
        more.marks[last] = mark;
        return more;
    }

    /** Returns the token of a task's effects. */
    public EffectToken token(String graph, long life, int task) {
        EffectToken plain = GraphIncarnation.token(graph, life, task);
        int found = Arrays.binarySearch(firstTasks, task);
        int at = found >= 0 ? found : -found - 2;
        return at < 0
                ? plain
                : new EffectToken(plain.graph() + "~_" + Long.toString(marks[at], Character.MAX_RADIX), task);
    }
}
