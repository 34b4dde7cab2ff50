package io.akkord.cluster.sql;

import io.akkord.api.internal.Redaction;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.history.Stages;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.table.internal.stage.MeasuredTask;
import io.akkord.table.internal.stage.StageTask;
import java.util.List;
import java.util.Optional;

/** Tells the console what the stages of a query do. It loads no class of the program's. */
public final class TableStages implements Stages {

    private final ValueCodec codec =
            new ValueCodec(AllowList.of(List.of("io.akkord.table.**")), TableStages.class.getClassLoader());

    @Override
    public Optional<String> describe(OperationSpec operation) {
        if (!List.of(StableNames.of(StageTask.class), StableNames.of(MeasuredTask.class))
                .contains(operation.className())) {
            return Optional.empty();
        }
        try {
            Object decoded = codec.decode(operation.captured());
            return (decoded instanceof MeasuredTask measured ? measured.task() : decoded) instanceof StageTask<?> task
                    ? Optional.of("-- " + task.stage().summary() + "\n"
                            + Redaction.text(task.stage().select()))
                    : Optional.empty();
        } catch (UndecodableException | NotAllowedException e) {
            return Optional.of(
                    "-- not shown, because it refers to classes of the program; explain() of the table shows it");
        }
    }
}
