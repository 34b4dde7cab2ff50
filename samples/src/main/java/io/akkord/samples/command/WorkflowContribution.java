package io.akkord.samples.command;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import io.akkord.samples.workflow.RunWorkflowCommand;

/** Adds {@code akkord run-workflow}. */
public final class WorkflowContribution implements CommandContribution {

    @Override
    public String name() {
        return "run-workflow";
    }

    @Override
    public Object command(CommandContext context) {
        return new RunWorkflowCommand(context.terminal());
    }
}
