package io.akkord.cluster.console;

import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandContribution;
import java.util.function.Function;

/** Adds the commands of this module. */
public abstract class Contributions implements CommandContribution {

    private final String name;
    private final Function<CommandContext, Object> command;

    private Contributions(String name, Function<CommandContext, Object> command) {
        this.name = name;
        this.command = command;
    }

    public static final class Console extends Contributions {
        public Console() {
            super("console", context -> new ConsoleCommand(context));
        }
    }

    public static final class Report extends Contributions {
        public Report() {
            super("report", context -> new ReportCommand(context));
        }
    }

    public static final class Trace extends Contributions {
        public Trace() {
            super("trace", context -> new TraceCommand(context));
        }
    }

    public static final class Top extends Contributions {
        public Top() {
            super("top", context -> new TopCommand(context));
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public Object command(CommandContext context) {
        return command.apply(context);
    }
}
