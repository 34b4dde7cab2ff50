package io.akkord.storage.internal.testkit;

import java.io.IOException;
import java.util.Map;

/** A server of files. */
public abstract class Server extends ServerProcess {

    Server(String... artifacts) throws IOException {
        super(artifacts);
    }

    /** What the environment of a process needs to reach this server. */
    public abstract Map<String, String> variables();

    /** The URL of a new folder without files. */
    public abstract String newFolder() throws IOException;

    /** Makes it run, and be the one that this JVM reaches. */
    final void launch() throws IOException {
        restart();
        variables().forEach(System::setProperty);
    }
}
