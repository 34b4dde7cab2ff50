package io.akkord.stream.internal.job;

import io.akkord.stream.connect.BatchingSink;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.internal.AppendingSink;
import io.akkord.stream.internal.FileSink;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.operator.PanedWindows;
import io.akkord.stream.internal.plan.Branch;
import io.akkord.stream.internal.plan.Head;
import io.akkord.stream.value.StreamException;
import java.io.IOException;

/** Finds the sinks that only append, and that would get a result which is meant to replace an earlier one. */
public final class RepeatedRows {

    private RepeatedRows() {}

    /** Refuses updates that nothing tells apart from first results, and warns of those that the program may have dealt with. */
    public static void check(String stream, Pipeline pipeline) {
        for (Pipeline.Target target : pipeline.targets()) {
            if (!onlyAppends(target.output().sink())) {
                continue;
            }
            String sink = Job.Output.describe(target.output().name());
            if (target.branches().stream().anyMatch(RepeatedRows::repeatsWithoutTiming)) {
                throw new StreamException(
                        "stream " + stream + " is not started: " + sink + " only appends, and a window with"
                                + " early results or an allowed lateness would add a row for each update, so that sums count records several"
                                + " times. Use a sink that replaces rows by key, such as Jdbc.upsert, or use reduceWithTiming and select the results by their timing");
            }
            if (target.branches().stream().anyMatch(Branch::followsRepeatedResults)) {
                StreamLog.warn("In stream " + stream + ", " + sink
                        + " only appends, and follows a window with early results or"
                        + " an allowed lateness. Unless the program drops the updates or turns them into differences, each adds a row,"
                        + " and readers must use only the last row of a window.");
            }
        }
    }

    /** Refuses a rewind into a sink that would keep the earlier results beside the new ones. It runs on a worker. */
    public static boolean requireEmpty(Job.Output output) throws IOException {
        if (output.sink() instanceof AppendingSink sink && sink.keepsRecords()) {
            throw new StreamException(Job.Output.describe(output.name())
                    + " only appends and is not empty, so it would have results twice. Empty it, rewind into a new sink, or"
                    + " use rewindAcceptingDuplicates, which is --accept-duplicates on the command line");
        }
        return true;
    }

    private static boolean onlyAppends(Sink<?> sink) {
        return sink instanceof BatchingSink.Limited<?> limited ? onlyAppends(limited.sink()) : sink instanceof FileSink;
    }

    private static boolean repeatsWithoutTiming(Branch branch) {
        if (!branch.repeatsResults() || !(branch.head() instanceof Head.Operate keyed)) {
            return false;
        }
        return keyed.operator() instanceof PanedWindows windows
                ? !windows.hasTiming()
                : keyed.inputs().stream().map(Head.Input::branch).anyMatch(RepeatedRows::repeatsWithoutTiming);
    }
}
