package io.akkord.samples.chaos.trial;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The trials of one run, one at a time. Not safe for use by several threads. */
public final class Trials implements AutoCloseable {

    private final Path directory;
    private final List<Trial> all = new ArrayList<>();

    /** @param directory below which each has one of its own */
    public Trials(Path directory) {
        this.directory = directory;
    }

    /**
     * Begins one on a thread of its own.
     *
     * @param kind of the fault
     * @param trial makes it in a directory of its own
     */
    public Trial begin(String kind, Function<Path, Trial> trial) {
        Trial begun = trial.apply(directory.resolve(kind + "-" + (all.size() + 1)));
        all.add(begun);
        Thread thread = new Thread(begun, "akkord-chaos-trial");
        thread.setDaemon(true);
        thread.start();
        return begun;
    }

    /** Whether none is under way. */
    public boolean areOver() {
        return all.stream().allMatch(Trial::isOver);
    }

    public List<Trial> all() {
        return List.copyOf(all);
    }

    @Override
    public void close() {
        all.forEach(Trial::close);
    }
}
