package io.akkord.core.history;

import io.akkord.core.graph.OperationSpec;
import java.util.Optional;

/** Knows the operations that are stages of a plan, as those of tables are. Found by {@link java.util.ServiceLoader}; for any thread. */
public interface Stages {

    Stages NONE = operation -> Optional.empty();

    /** What it does, for people; empty if it is no stage. */
    Optional<String> describe(OperationSpec operation);
}
