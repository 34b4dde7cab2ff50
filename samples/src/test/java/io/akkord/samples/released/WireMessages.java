package io.akkord.samples.released;

import com.typesafe.config.ConfigFactory;
import io.akkord.actors.protocol.AdminCommand;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.actors.protocol.MeasurementCommand;
import io.akkord.actors.protocol.RemovalCommand;
import io.akkord.core.message.ToPeer;
import io.akkord.core.message.ToSupervisor;
import io.akkord.core.message.ToWorker;
import io.akkord.core.protocol.CatalogueCommand;
import io.akkord.core.protocol.CatalogueReply;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.DirectoryCommand;
import io.akkord.core.protocol.GatewayCommand;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.LeaseReply;
import io.akkord.core.protocol.WorkerCommand;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;

/** What nodes and clients tell each other: messages by the names of their classes, those of links by a number. */
final class WireMessages {

    private static final String PROTOCOL = "akkord-protocol";
    private static final List<Class<?>> NAMED = List.of(
            AdminCommand.class,
            AdminReply.class,
            CatalogueCommand.class,
            CatalogueReply.class,
            ClientReply.class,
            DirectoryCommand.class,
            GatewayCommand.class,
            GraphCommand.class,
            LeaseReply.class,
            MeasurementCommand.class,
            RemovalCommand.class,
            WorkerCommand.class);
    private static final List<Class<?>> NUMBERED = List.of(ToPeer.class, ToSupervisor.class, ToWorker.class);

    private WireMessages() {}

    /** With the number that builds compare when they meet. */
    static Collection<String> lines() throws ReflectiveOperationException {
        Shapes shapes = new Shapes();
        NAMED.forEach(shapes::with);
        NUMBERED.forEach(shapes::with);
        Collection<String> lines = new TreeSet<>();
        shapes.lines().forEach(line -> lines.add(asReleased(line)));
        lines.add(PROTOCOL + " = " + ConfigFactory.load().getInt(PROTOCOL));
        lines.addAll(StoredNumbers.tags());
        for (Class<?> link : NUMBERED) {
            Class<?>[] messages = link.getPermittedSubclasses();
            for (int i = 0; i < messages.length; i++) {
                lines.add(link.getName() + " " + i + " " + messages[i].getSimpleName());
            }
        }
        return lines;
    }

    /** The core's messages keep the manifests of the actors' protocol, and their recipients travel as paths of actors. */
    private static String asReleased(String line) {
        return line.replace("io.akkord.core.protocol.Recipient", "akka.actor.typed.ActorRef")
                .replace("io.akkord.core.protocol.CodePart", "io.akkord.execution.code.CodeStore$Part")
                .replace("io.akkord.core.access.Pass", "io.akkord.actors.access.Pass")
                .replace("io.akkord.core.protocol.", "io.akkord.actors.protocol.");
    }
}
