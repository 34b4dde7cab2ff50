package io.akkord.samples.upgrade;

import io.akkord.cluster.cli.output.Json;
import io.akkord.persistence.replay.GraphJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** What the drill has found, of what clients were told, the journal, the witness files and the logs. */
final class Outcome {

    private final Build former;
    private final Build newer;
    private final Layout layout;
    private final List<String> failed = new ArrayList<>();
    private final List<String> wrong = new ArrayList<>();
    private final List<String> unreadable = new ArrayList<>();
    private final List<String> failedCommands = new ArrayList<>();
    private final List<String> pairings = new ArrayList<>();
    private final List<String> wrongPairings = new ArrayList<>();
    private Witness witness = Witness.NONE;
    private StreamCounts stream = StreamCounts.of(List.of());
    private boolean isStreamConverted;
    private int graphs;
    private int replayedByNewer;
    private int replayedByFormer;
    private int ownedReplayedByFormer;
    private int commands;
    private int refusedCommands;

    Outcome(Build former, Build newer, Layout layout) {
        this.former = former;
        this.newer = newer;
        this.layout = layout;
    }

    /** @param client has finished */
    void addGraphs(Client client, GraphJournal journal, MixedCluster cluster) throws IOException {
        failed.addAll(client.said("failed"));
        wrong.addAll(client.said("wrong"));
        for (String graph : client.said("submitted")) {
            GraphPast past = GraphPast.read(journal, graph, cluster::buildOf);
            Path runs = layout.witnesses().resolve(graph);
            witness = witness.plus(
                    Witness.of(Files.exists(runs) ? Files.readAllLines(runs) : List.of(), past.recordedMillis()));
            graphs++;
            replayedByNewer += past.wasTakenOverBy(newer) ? 1 : 0;
            replayedByFormer += past.wasTakenOverBy(former) ? 1 : 0;
            ownedReplayedByFormer += past.wasTakenOverBy(former) && past.hasOwner() ? 1 : 0;
        }
    }

    void addStream(RunningStream finished) throws IOException {
        stream = finished.counts();
        isStreamConverted = finished.isConverted();
    }

    void addCommands(Operator operator) {
        commands = operator.commands();
        refusedCommands = operator.refused();
        failedCommands.addAll(operator.failures());
    }

    void addPairings(Pairings tried) {
        pairings.addAll(tried.agreed());
        wrongPairings.addAll(tried.violations());
    }

    void addLogs() throws IOException {
        unreadable.addAll(Unreadable.in(layout.logs()));
    }

    /** Each a line for people; none if all is as promised. */
    List<String> violations() {
        List<String> all = new ArrayList<>(unreadable);
        failed.forEach(graph -> all.add("failed: " + graph));
        wrong.forEach(graph -> all.add("the result of " + graph + " is wrong"));
        all.addAll(failedCommands);
        all.addAll(wrongPairings);
        if (!stream.isRight()) {
            all.add(stream.text());
        }
        if (witness.recordedRunAgain() > 0) {
            all.add(witness.recordedRunAgain() + " tasks ran again after they were recorded");
        }
        if (witness.unmatched() > 0) {
            all.add(witness.unmatched() + " tasks are in the journal or in a witness file, and not in both");
        }
        if (replayedByNewer == 0 || replayedByFormer == 0) {
            all.add("graphs did not go from each build to the other, so the drill shows nothing");
        }
        return all;
    }

    String text() {
        return String.format(
                Locale.ROOT,
                "%,d graphs, failed: %d, wrong: %d; %,d tasks ran %,d times, after they were recorded: %d%n"
                        + "%d graphs went on under the newer build, %d under the former; %d commands, failed: %d,"
                        + " named an older node: %d; logs with something not understood: %d%n%s",
                graphs,
                failed.size(),
                wrong.size(),
                witness.tasks(),
                witness.executions(),
                witness.recordedRunAgain(),
                replayedByNewer,
                replayedByFormer,
                commands,
                failedCommands.size(),
                refusedCommands,
                unreadable.size(),
                stream.text());
    }

    Json json() {
        return Json.object()
                .put("graphs", graphs)
                .put("failed", failed.size())
                .put("wrong", wrong.size())
                .put("tasks", witness.tasks())
                .put("executions", witness.executions())
                .put("recordedRunAgain", witness.recordedRunAgain())
                .put("replayedByNewer", replayedByNewer)
                .put("replayedByFormer", replayedByFormer)
                .put("ownedReplayedByFormer", ownedReplayedByFormer)
                .put("streamRecords", stream.records())
                .put("lostRecords", stream.lost())
                .put("doubledRecords", stream.doubled())
                .put("wrongRecords", stream.wrong())
                .put("streamConverted", isStreamConverted)
                .put("pairings", pairings)
                .put("commands", commands)
                .put("refusedCommands", refusedCommands)
                .put("failedCommands", failedCommands.size())
                .put("unreadable", unreadable.size())
                .put("violations", violations());
    }
}
