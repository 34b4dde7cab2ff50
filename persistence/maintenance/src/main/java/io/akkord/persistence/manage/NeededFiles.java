package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.api.internal.StandingGraphs;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StateFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import io.akkord.persistence.store.Series;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Collects the intact files of sent code and stream state that graphs need from a checkpoint store, each once. One thread. */
final class NeededFiles {

    private final StoreLocation store;
    private final Consumer<String> leftOut;
    private final CodeFiles code;
    private final Set<String> streams = new HashSet<>();
    private final Set<String> paths = new LinkedHashSet<>();

    /** @param leftOut is told what is missing or damaged */
    NeededFiles(StoreLocation store, Consumer<String> leftOut) {
        this.store = store;
        this.leftOut = leftOut;
        this.code = new CodeFiles(store);
    }

    void add(GraphId graph, List<String> programs) throws IOException {
        for (String program : programs) {
            code.problem(program)
                    .ifPresentOrElse(
                            leftOut, () -> code.of(program).forEach(hash -> paths.add(CodeFiles.pathOf(hash))));
        }
        Optional<String> stream = StandingGraphs.streamOf(graph.value());
        if (stream.isPresent() && streams.add(stream.get())) {
            StateFiles state = new StateFiles(store);
            for (String file : state.of(stream.get())) {
                if (state.isDamaged(file)) {
                    leftOut.accept(StateFiles.pathOf(file) + " is damaged");
                } else {
                    paths.add(StateFiles.pathOf(file));
                }
            }
        }
    }

    Series<GraphArchive.SupportFile> all() throws IOException {
        SupportFiles files = new SupportFiles(store);
        List<GraphArchive.SupportFile> all = new ArrayList<>();
        for (String path : paths) {
            all.add(new GraphArchive.SupportFile(path, files.size(path), out -> files.copy(path, out)));
        }
        return Series.of(all);
    }
}
