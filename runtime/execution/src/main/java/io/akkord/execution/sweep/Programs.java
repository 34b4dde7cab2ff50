package io.akkord.execution.sweep;

import io.akkord.execution.inline.InlineCluster;
import io.akkord.execution.loop.LoopProcess;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The client processes of one run: the program, its restarts and second runs, readers and the check. */
final class Programs {
    /** What a part of the user's code has thrown. */
    record Thrown(Subject.Part part, Throwable exception) {}

    private final InlineCluster cluster;
    private final Subject subject;
    private final Story story;
    private final Runnable onEnd;
    private final Map<LoopProcess, Subject.Part> running = new LinkedHashMap<>();
    private final List<Thrown> thrown = new ArrayList<>();
    private Subject.Part version = Subject.Part.PROGRAM;

    Programs(InlineCluster cluster, Subject subject, Story story, Runnable onEnd) {
        this.cluster = cluster;
        this.subject = subject;
        this.story = story;
        this.onEnd = onEnd;
    }

    /** Starts the version of the program that is deployed. */
    void startProgram(String name) {
        start(name, version);
    }

    void start(String name, Subject.Part part) {
        LoopProcess process = cluster.loop().process(name);
        running.put(process, part);
        process.startOnThread(() -> {
            try {
                subject.run(part, cluster, process);
            } catch (Throwable e) {
                if (process.isAlive()) {
                    thrown.add(new Thrown(part, e));
                    if (part != Subject.Part.CHECK) {
                        story.add(name + " throws " + Wording.failure(e));
                    }
                }
            } finally {
                running.remove(process);
                onEnd.run();
            }
        });
    }

    /** Kills all parts, and starts the program again, which thereby also registers its objects again. */
    void restart(boolean deploys) {
        running.keySet().forEach(LoopProcess::kill);
        running.clear();
        subject.forgetInstances();
        version = deploys ? Subject.Part.NEXT_VERSION : version;
        startProgram("the program");
    }

    /** Returns the name of a part that has not ended. */
    Optional<String> anyRunning() {
        return running.keySet().stream().map(LoopProcess::name).findFirst();
    }

    List<Thrown> thrown() {
        return thrown;
    }
}
