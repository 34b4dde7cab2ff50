package io.akkord.actors.guard;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.Config;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.os.OwnerOnly;
import io.akkord.core.access.Action;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Who has asked for what, a line of JSON each. The file is opened for each line, so it can be moved away at any time. Nobody waits for it:
 * on a full disk a graph can still be cancelled, and the line goes to the log. Safe for use by several threads.
 */
final class AuditTrail {

    /** Clients repeat questions, and send large things in parts. */
    private static final Duration SAID_ONCE_IN = Duration.ofSeconds(10);

    private static final String SHARED = "akkord.storage.shared";

    /**
     * One request.
     *
     * @param user as the client has said; proved unless the refusal says otherwise
     * @param from address of the client
     */
    record Entry(Optional<String> user, String from, Action action, String target, Optional<String> refusal) {}

    private final ActorRef<Entry> writer;

    AuditTrail(ActorSystem<?> system, Optional<Path> file) {
        this.writer = file.map(
                        path -> system.systemActorOf(writer(path), "akkord-audit", DispatcherSelector.blocking()))
                .orElseGet(system::ignoreRef);
    }

    void add(Entry entry) {
        writer.tell(entry);
    }

    private static Behavior<Entry> writer(Path file) {
        ExpiringSet<Entry> written = new ExpiringSet<>(SAID_ONCE_IN);
        return Behaviors.receive((context, entry) -> {
            if (!written.has(entry)) {
                written.add(entry);
                append(context, file, line(entry));
            }
            return Behaviors.same();
        });
    }

    private static String line(Entry entry) {
        ObjectNode line =
                JsonNodeFactory.instance.objectNode().put("time", Instant.now().toString());
        entry.user().ifPresent(name -> line.put("user", name));
        line.put("from", entry.from()).put("action", entry.action().word()).put("target", entry.target());
        entry.refusal().ifPresent(why -> line.put("refused", why));
        return UnicodeText.escapeLoneSurrogates(line.toString());
    }

    private static boolean isShared(Config config) {
        return config.hasPath(SHARED) && config.getBoolean(SHARED);
    }

    private static void append(ActorContext<?> context, Path file, String line) {
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(file.resolveSibling(""));
                if (!isShared(context.getSystem().settings().config())) {
                    OwnerOnly.write(file, "");
                }
            }
            Files.writeString(file, line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            context.getLog()
                    .warn("the audit trail {} cannot be written ({}), so this entry is missing: {}", file, e, line);
        }
    }
}
