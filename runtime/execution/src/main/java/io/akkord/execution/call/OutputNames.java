package io.akkord.execution.call;

import java.util.List;
import java.util.concurrent.CompletionStage;

/** A handle of one of Akkord's own sessions knows what its graph is asked for. */
public interface OutputNames {

    /** In the order of their submission; waits for no task. */
    CompletionStage<List<String>> outputNames();
}
