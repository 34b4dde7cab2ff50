package io.akkord.learn.tree.internal.rows;

import io.akkord.api.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Runs a job that reads all partitions. It is a fold, because a gathered list would be one result. */
public final class TreeTask {

    /** Implementations are records, because they travel. */
    public interface Job<R> {
        R run(List<RowFile> files);
    }

    private TreeTask() {}

    /** Returns the checkpointed task of a job. */
    @SuppressWarnings("unchecked") // the last operand is the job, so the result of the fold is that of the job
    public static <R> Task<R> of(Task<? extends Job<R>> job, List<Task<RowFile>> files) {
        List<Task<Object>> operands = new ArrayList<>(List.of(Task.literal(List.of())));
        files.forEach(file -> operands.add((Task<Object>) (Task<?>) file));
        operands.add((Task<Object>) (Task<?>) job);
        return (Task<R>) Task.fold(operands, TreeTask::grow).checkpointed();
    }

    public static Object grow(Object before, Object next) {
        Stream<RowFile> files = ((List<?>) before).stream().map(RowFile.class::cast);
        return next instanceof Job<?> job
                ? job.run(files.toList())
                : Stream.concat(files, Stream.of((RowFile) next)).toList();
    }
}
