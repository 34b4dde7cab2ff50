package io.akkord.actors.statistics;

import io.akkord.core.admin.WorkerActivity;
import io.akkord.core.graph.ProgramCode;
import io.akkord.execution.value.ValueCodec;

/** What the endpoint for operators needs of the worker of its node. Safe for use by several threads. */
public interface ObservedWorker {
    WorkerMetrics figures();

    /** @param node the address of this worker */
    WorkerActivity activity(WorkerActivity.Query query, String node);

    /** Makes values of the program's classes. */
    ValueCodec codec(ProgramCode program);
}
