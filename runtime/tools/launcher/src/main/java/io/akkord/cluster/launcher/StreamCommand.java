package io.akkord.cluster.launcher;

import io.akkord.actors.client.ClusterSession;
import io.akkord.api.GraphNotFoundException;
import io.akkord.api.Session;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.api.internal.StreamFigures;
import io.akkord.api.internal.stream.StreamDetails;
import io.akkord.cluster.cli.action.Operator;
import io.akkord.cluster.cli.action.SharingOptions;
import io.akkord.cluster.cli.command.ClusterOptions;
import io.akkord.cluster.cli.command.CommandContext;
import io.akkord.cluster.cli.command.CommandGroup;
import io.akkord.cluster.cli.graph.StreamListEntry;
import io.akkord.cluster.cli.output.ExitCode;
import io.akkord.cluster.cli.output.Json;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.node.ClusterAccess;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamStatus;
import io.akkord.stream.Streams;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** The commands that operate a stream. They need none of its program's classes. */
@Command(name = "stream", description = "Shows, pauses, resumes, reassigns, rewinds or deletes a stream.")
public final class StreamCommand implements Runnable {

    @Spec
    @SuppressWarnings("NullAway.Init") // set by picocli
    private CommandSpec spec;

    /** Returns the command with those below it. */
    public static CommandGroup group(CommandContext context) {
        return CommandGroup.of(new StreamCommand())
                .add("status", () -> new Status(context))
                .add("pause", () -> new Pause(context))
                .add("resume", () -> new Resume(context))
                .add("reassign", () -> new Reassign(context))
                .add("rewind", () -> new Rewind(context))
                .add("delete", () -> new Delete(context));
    }

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "Specify a subcommand of stream: "
                        + String.join(", ", spec.subcommands().keySet()));
    }

    private abstract static class OnStream implements Callable<Integer> {
        final Terminal terminal;
        private final CommandContext context;

        @Mixin
        final ClusterOptions cluster = new ClusterOptions();

        @Parameters(paramLabel = "NAME", description = "Selects the stream by the name with which it was started.")
        String name = "";

        OnStream(CommandContext context) {
            this.context = context;
            this.terminal = context.terminal();
        }

        /** Returns the exit code. */
        abstract int run(StreamHandle stream, ClusterAccess access);

        @Override
        public Integer call() {
            try (ClusterAccess access = cluster.connect(context)) {
                if (StandingGraphs.rounds(access.session(), name).isEmpty()) {
                    throw new GraphNotFoundException("there is no stream " + name + "; akkord list shows the streams");
                }
                return run(Streams.in(access.session()).attach(name), access);
            }
        }

        void sayIfWithoutWorker(ClusterAccess access) {
            if (access.admin().nodes().stream().allMatch(node -> node.worker().isEmpty())) {
                terminal.say("The cluster has no worker. This command waits for one; press Ctrl-C to withdraw the"
                        + " request.");
            }
        }

        /** Prints the status, and returns the exit code of a command that has led to it. */
        int show(StreamHandle stream) {
            StreamStatus status = stream.status();
            StreamFigures.State state =
                    StreamFigures.State.valueOf(status.state().name());
            StreamFigures figures = new StreamFigures(
                    status.read(),
                    status.written(),
                    status.late(),
                    status.poison(),
                    status.rate(),
                    status.lag(),
                    status.watermark(),
                    status.asOf(),
                    state);
            StreamDetails details = new StreamDetails(
                    status.stateBytes(), status.losses(), "", status.held().orElse(0L), status.heldBy(), "", "");
            StreamListEntry entry = new StreamListEntry(name, state, figures, details, status.message());
            terminal.data(cluster.json() ? entry.json() : StreamListEntry.text(List.of(entry)));
            return state == StreamFigures.State.FAILED ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    @Command(
            name = "status",
            description = {
                "Shows the state and the metrics of a stream.",
                "If the stream has stopped or is waiting, the output includes the reason."
            })
    private static final class Status extends OnStream {
        Status(CommandContext context) {
            super(context);
        }

        @Override
        int run(StreamHandle stream, ClusterAccess access) {
            show(stream);
            return ExitCode.OK;
        }
    }

    @Command(
            name = "pause",
            description = {
                "Pauses a stream.",
                "The stream keeps its offsets and its state, and continues after \"akkord stream resume\"."
            })
    private static final class Pause extends OnStream {
        Pause(CommandContext context) {
            super(context);
        }

        @Override
        int run(StreamHandle stream, ClusterAccess access) {
            stream.pause();
            return show(stream);
        }
    }

    @Command(
            name = "resume",
            description = {
                "Resumes a paused or failed stream.",
                "The stream keeps the code and the options with which it was started."
            })
    private static final class Resume extends OnStream {
        @Option(
                names = "--accept-data-loss",
                description =
                        "Continues without the records that sources or sinks have lost, until the stream has caught up.")
        private boolean acceptsLosses;

        @Option(
                names = "--skip",
                paramLabel = "ID",
                description = "Skips the record that has stopped the stream. The stream's error gives its identifier.")
        private Optional<String> skip = Optional.empty();

        Resume(CommandContext context) {
            super(context);
        }

        @Override
        int run(StreamHandle stream, ClusterAccess access) {
            if (acceptsLosses && skip.isPresent()) {
                throw new IllegalArgumentException(
                        "give either --accept-data-loss or --skip, as the stream's error says");
            }
            sayIfWithoutWorker(access);
            if (skip.isPresent()) {
                stream.resumeSkipping(skip.get());
            } else if (acceptsLosses) {
                stream.resumeAcceptingDataLoss();
            } else {
                stream.resume();
            }
            return show(stream);
        }
    }

    @Command(
            name = "reassign",
            description = {
                "Changes the pool, priority or weight of a running stream.",
                "The new values apply to the present round and all later ones."
            })
    private static final class Reassign extends OnStream {
        @Mixin
        private final SharingOptions sharing = new SharingOptions();

        Reassign(CommandContext context) {
            super(context);
        }

        @Override
        int run(StreamHandle stream, ClusterAccess access) {
            stream.reassign(
                    sharing.change(),
                    Operator.of(access.session(), access.admin()).name());
            return show(stream);
        }
    }

    @Command(
            name = "rewind",
            description = {
                "Reprocesses a stream from an earlier event time.",
                "The stream discards its state and writes all results again, starting at the event time in --to."
            })
    private static final class Rewind extends OnStream {
        @Option(
                names = "--to",
                required = true,
                paramLabel = "TIME",
                converter = TimeConverter.class,
                description = "Sets the event time to rewind to, with a UTC offset, such as 2026-03-02T09:00Z.")
        private Instant time = Instant.EPOCH;

        @Option(
                names = "--accept-duplicates",
                description = "Rewinds even if a sink keeps the earlier results beside the new ones.")
        private boolean acceptsDuplicates;

        Rewind(CommandContext context) {
            super(context);
        }

        @Override
        int run(StreamHandle stream, ClusterAccess access) {
            sayIfWithoutWorker(access);
            if (acceptsDuplicates) {
                stream.rewindAcceptingDuplicates(time);
            } else {
                stream.rewind(time);
            }
            return show(stream);
        }
    }

    @Command(
            name = "delete",
            description = {
                "Stops a stream and deletes its offsets and its state.",
                "The output that the stream has written is kept."
            })
    private static final class Delete extends OnStream {
        Delete(CommandContext context) {
            super(context);
        }

        @Override
        int run(StreamHandle stream, ClusterAccess access) {
            // A worker may allow the task that deletes the state only as part of the stream's sent code.
            ClusterSession own = (ClusterSession) access.session();
            Session session = StandingGraphs.rounds(own, name).stream()
                    .filter(round -> round.tasks() > 1)
                    .reduce((older, newer) -> newer)
                    .map(round -> own.withProgramOf(round.id()))
                    .orElse(own);
            Streams.in(session).attach(name).delete();
            terminal.data(
                    cluster.json() ? Json.object().put("name", name).put("deleted", true) : "Deleted stream " + name);
            return ExitCode.OK;
        }
    }

    private static final class TimeConverter implements ITypeConverter<Instant> {
        @Override
        public Instant convert(String text) {
            try {
                return OffsetDateTime.parse(text).toInstant();
            } catch (DateTimeParseException e) {
                throw new TypeConversionException("'" + text
                        + "' is not a time with an offset; write 2026-03-02T09:00Z or 2026-03-02T10:00:00+01:00");
            }
        }
    }
}
