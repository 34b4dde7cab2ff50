package io.akkord.storage.internal.testkit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The folder in which one run of tests keeps the files of its failures. A server may stop before its test is known to have
 * failed, so all servers leave their files here, and the folder is deleted at the end if nothing has failed.
 */
final class KeptFiles implements AutoCloseable {

    /** The system property that tells servers the folder. */
    static final String PROPERTY = "testkit.kept";

    private final Path folder;
    private final Map<Path, ExtensionContext> inUse = new HashMap<>();
    private final Set<Path> ofFailures = new HashSet<>();
    private boolean hasFailed;

    KeptFiles() throws IOException {
        folder = Files.createTempDirectory("akkord-failed-tests-");
        System.setProperty(PROPERTY, folder.toString());
    }

    static KeptFiles of(ExtensionContext context) {
        return context.getRoot().getStore(ExtensionContext.Namespace.GLOBAL).getOrComputeIfAbsent(KeptFiles.class);
    }

    synchronized Path newDirectory(ExtensionContext owner) throws IOException {
        Path directory = Files.createTempDirectory("junit-");
        inUse.put(directory, owner);
        return directory;
    }

    /** Keeps all directories that are in use, which include those that the test shares with its class. */
    synchronized Path testFailed() {
        hasFailed = true;
        ofFailures.addAll(inUse.keySet());
        return folder;
    }

    /** Moves the directories that are to be kept away, before JUnit deletes them. */
    synchronized void ended(ExtensionContext owner) throws IOException {
        String name = owner.getRequiredTestClass().getSimpleName()
                + owner.getTestMethod().map(method -> "." + method.getName()).orElse("");
        for (Path directory : List.copyOf(inUse.keySet())) {
            if (inUse.remove(directory, owner) && ofFailures.remove(directory) && Files.exists(directory)) {
                Files.move(
                        directory, Files.createDirectories(folder.resolve(name)).resolve(directory.getFileName()));
            }
        }
    }

    @Override
    public synchronized void close() throws IOException {
        if (!hasFailed) {
            System.clearProperty(PROPERTY);
            ServerProcess.delete(folder);
        }
    }
}
