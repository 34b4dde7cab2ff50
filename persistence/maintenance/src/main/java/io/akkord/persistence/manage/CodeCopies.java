package io.akkord.persistence.manage;

import io.akkord.api.GraphId;
import io.akkord.execution.checkpoint.CodeFiles;
import io.akkord.execution.checkpoint.StoreLocation;
import io.akkord.execution.checkpoint.SupportFiles;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The copies of sent code in a backup. Programs share most of their jars, and each is fetched once. One thread. */
final class CodeCopies {

    private final BackupSource cluster;
    private final SupportFiles target;
    private final CodeFiles copies;
    private final Set<String> fetched = new HashSet<>();
    private final Set<String> whole = new HashSet<>();
    private final Set<String> programs = new HashSet<>();
    private final List<String> lacking = new ArrayList<>();

    CodeCopies(BackupSource cluster, StoreLocation checkpoints) {
        this.cluster = cluster;
        this.target = new SupportFiles(checkpoints);
        this.copies = new CodeFiles(checkpoints);
    }

    /** Fetches the files of a program, unless that was done before. */
    void fetch(String program) throws IOException {
        if (!whole.contains(program)) {
            fetchFile(program);
            for (String file : copies.of(program)) {
                fetchFile(file);
            }
            whole.add(program);
        }
    }

    void add(GraphId graph, String program) throws IOException {
        fetch(program);
        copies.problem(program)
                .ifPresentOrElse(
                        problem -> lacking.add("graph " + graph + ": " + problem), () -> programs.add(program));
    }

    private void fetchFile(String hash) throws IOException {
        if (!fetched.contains(hash)) {
            try {
                SupportFiles.Parts parts = offset -> cluster.codePart(hash, offset);
                target.write(CodeFiles.pathOf(hash), parts::writeTo);
            } catch (NoSuchFileException | CodeFiles.WrongHashException notIntact) {
                // The check of the copies names the file.
            }
            fetched.add(hash);
        }
    }

    /** The number of programs that were copied completely. */
    int programs() {
        return programs.size();
    }

    /** Each graph whose code was not, with the reason. */
    List<String> lacking() {
        return lacking;
    }
}
