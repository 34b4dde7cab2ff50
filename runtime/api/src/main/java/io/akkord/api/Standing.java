package io.akkord.api;

/**
 * How one of the contenders in a graph has done, such as a candidate of a search. {@code akkord status} lists those that tasks have given
 * so far, best first: by round, then by merit, then by the number in their keys.
 *
 * @param round a later one stands before all earlier ones
 * @param merit more is better
 * @param text one line for people
 */
public record Standing(int round, double merit, String text) {
    /** What the keys begin with; a number follows. */
    public static final String KEY = "standing-";

    /**
     * The task under the key by which it is found, durable, and urgent. As any task it runs only if an output needs it.
     *
     * @param number each once in a graph, from 0: a large graph without number 0 is not searched for others
     */
    public static Task<Standing> shown(int number, Task<Standing> task) {
        return task.withKey(KEY + number).checkpointed().withPriority(1);
    }
}
