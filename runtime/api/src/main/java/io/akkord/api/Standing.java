package io.akkord.api;

/**
 * Holds one entry of a graph's leaderboard, such as the score of a candidate in a hyperparameter search.
 * {@code akkord status} lists the entries computed so far, ranked by round, then by merit, and then by the number in
 * the task key.
 *
 * @param round the round that the candidate has reached; later rounds rank higher
 * @param merit the score of the candidate; higher is better
 * @param text a one-line description for display
 */
public record Standing(int round, double merit, String text) {
    /** The prefix of the task keys of leaderboard entries, which is followed by the entry's number. */
    public static final String KEY = "standing-";

    /**
     * Returns a copy of the task that appears on the leaderboard, is checkpointed, and has a raised priority. Like any
     * task, the copy runs only if an output depends on it.
     *
     * @param number a number that is unique in the graph, starting at 0; a large graph without entry 0 is not searched
     *     for other entries
     */
    public static Task<Standing> shown(int number, Task<Standing> task) {
        return task.withKey(KEY + number).checkpointed().withPriority(1);
    }
}
