package io.akkord.core.admin;

import java.util.Comparator;
import java.util.List;

/**
 * What workers say that they run and what tasks have printed. None of it is in the journal.
 *
 * @param running at most {@link #MOST_RUNNING} tasks, the oldest first
 * @param log the newest lines, in the order of their times
 * @param silentNodes the addresses of workers that did not answer, whose tasks and lines are missing
 */
public record WorkerActivity(List<Running> running, int runningCount, List<LogLine> log, List<String> silentNodes) {
    public static final int MOST_RUNNING = 100;
    public static final int ALL_TASKS = -1;
    public static final WorkerActivity NONE = new WorkerActivity(List.of(), 0, List.of(), List.of());

    /** The lines must fit into one message. */
    private static final int LOG_CHARS = 48 * 1024;

    private static final int LINE_OVERHEAD = 40;

    /**
     * What is asked for. Stacks are given only for a single task.
     *
     * @param graph the empty text for all graphs
     * @param life tells the graph's log from that of an earlier graph with the same name
     * @param task its number, or {@link #ALL_TASKS}
     */
    public record Query(String graph, long life, int task, boolean withLog) {
        public boolean covers(String otherGraph, int otherTask) {
            return (graph.isEmpty() || graph.equals(otherGraph)) && (task == ALL_TASKS || task == otherTask);
        }
    }

    /**
     * A task that occupies a slot.
     *
     * @param key its name, which only its supervisor knows. Workers give the empty text
     * @param tryNumber counted from 1
     * @param stack the frames of the user's code, the innermost first
     */
    public record Running(
            String graph, int task, String key, String node, int tryNumber, long ageMillis, List<String> stack) {
        public Running named(String name) {
            return new Running(graph, task, name, node, tryNumber, ageMillis, stack);
        }
    }

    /** A line that a task has printed, or that tells of its failed try. Its key is as in {@link Running}. */
    public record LogLine(int task, String key, String node, int tryNumber, long wallMillis, String text) {
        public LogLine named(String name) {
            return new LogLine(task, name, node, tryNumber, wallMillis, text);
        }
    }

    /** Joins answers, and cuts the result to the size of a message. */
    public static WorkerActivity of(List<WorkerActivity> parts) {
        return new WorkerActivity(
                parts.stream()
                        .flatMap(part -> part.running.stream())
                        .sorted(Comparator.comparingLong(Running::ageMillis).reversed())
                        .limit(MOST_RUNNING)
                        .toList(),
                parts.stream().mapToInt(WorkerActivity::runningCount).sum(),
                newest(parts.stream()
                        .flatMap(part -> part.log.stream())
                        .sorted(Comparator.comparingLong(LogLine::wallMillis))
                        .toList()),
                parts.stream().flatMap(part -> part.silentNodes.stream()).toList());
    }

    private static List<LogLine> newest(List<LogLine> lines) {
        int from = lines.size();
        for (int chars = 0; from > 0 && chars < LOG_CHARS; from--) {
            chars += lines.get(from - 1).text().length()
                    + lines.get(from - 1).node().length()
                    + LINE_OVERHEAD;
        }
        return List.copyOf(lines.subList(from, lines.size()));
    }
}
