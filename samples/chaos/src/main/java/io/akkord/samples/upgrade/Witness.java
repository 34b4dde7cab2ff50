package io.akkord.samples.upgrade;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the witness file of a graph says, held against its journal.
 *
 * @param tasks cells whose completion is recorded
 * @param executions runs of all cells
 * @param recordedRunAgain cells with a run that began after their completion was recorded
 * @param unmatched cells that ran and are not recorded, or are recorded and never ran
 */
record Witness(int tasks, int executions, int recordedRunAgain, int unmatched) {

    static final Witness NONE = new Witness(0, 0, 0, 0);

    /**
     * @param runs a line for each: the cell, and when it began
     * @param recordedMillis by cell, on the same clock
     */
    static Witness of(List<String> runs, Map<Integer, Long> recordedMillis) {
        Set<Integer> ran = new HashSet<>();
        Set<Integer> again = new HashSet<>();
        for (String run : runs) {
            String[] words = run.split(" ");
            int cell = Integer.parseInt(words[0]);
            if (!ran.add(cell) && Long.parseLong(words[1]) >= recordedMillis.getOrDefault(cell, Long.MAX_VALUE)) {
                again.add(cell);
            }
        }
        int both = (int) ran.stream().filter(recordedMillis::containsKey).count();
        return new Witness(
                recordedMillis.size(), runs.size(), again.size(), ran.size() + recordedMillis.size() - 2 * both);
    }

    Witness plus(Witness other) {
        return new Witness(
                tasks + other.tasks,
                executions + other.executions,
                recordedRunAgain + other.recordedRunAgain,
                unmatched + other.unmatched);
    }
}
