package io.akkord.actors.serialization;

import akka.Done;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AskPattern;
import akka.actor.typed.javadsl.Behaviors;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.core.protocol.Recipient;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Sends each asker the newest encoding of a reply that it can read. Clients may be older than their cluster, so an asker
 * states its own version in the name of the actor that takes the reply. That name passes unchanged through gateways and
 * shard regions of any release. Safe for use by several threads.
 */
public final class Replies implements Extension {
    private static final String PREFIX = "akkord-reads-";
    private static final Pattern VERSION = Pattern.compile(PREFIX + "(\\d{1,9})");

    /** An actor whose name begins with this gets all that this build can read. */
    public static final String READER = PREFIX + ClusterVersion.NEWEST + "-";

    /** Tells the serializer to encode a reply with its attributes. The receiver gets the reply alone. */
    public record WithAttributes(Object reply) {}

    private final ActorRef<Object> target;

    private Replies(ActorSystem<?> system) {
        this.target = system.address().hasLocalScope()
                ? system.ignoreRef()
                : system.systemActorOf(Behaviors.ignore(), READER, Props.empty());
    }

    /**
     * Asks as a reader of this build's version. Akka names the address of a reply after the actor that is asked, so this asks
     * an idle actor of the right name, while the real question goes its own way.
     *
     * @param question sends the question with the given address for its reply
     * @throws IllegalStateException if the actor system has ended
     */
    public static <R> CompletionStage<R> ask(ActorSystem<?> system, Consumer<ActorRef<R>> question, Duration timeout) {
        return AskPattern.<Object, R>ask(
                        system.registerExtension(Id.INSTANCE).target,
                        replyTo -> {
                            question.accept(replyTo);
                            return Done.done();
                        },
                        timeout,
                        system.scheduler())
                .toCompletableFuture()
                // The callbacks of this copy run in the thread that answers, and not on the common pool.
                .minimalCompletionStage();
    }

    public static <R> void send(ActorRef<R> asker, R reply) {
        asker.unsafeUpcast().tell(encodingFor(asker, reply));
    }

    public static <R> void send(Recipient<R> asker, R reply) {
        send(ActorRecipient.refOf(asker), reply);
    }

    /** Returns what has to be sent to an asker for it to receive this reply. */
    public static Object encodingFor(ActorRef<?> asker, Object reply) {
        return asker.path().address().hasGlobalScope() && reads(asker, ClusterFeature.ATTRIBUTES)
                ? new WithAttributes(reply)
                : reply;
    }

    private static boolean reads(ActorRef<?> asker, ClusterFeature feature) {
        Matcher version = VERSION.matcher(asker.path().name());
        return version.lookingAt() && feature.isIn(Integer.parseInt(version.group(1)));
    }

    private static final class Id extends ExtensionId<Replies> {
        private static final Id INSTANCE = new Id();

        @Override
        public Replies createExtension(ActorSystem<?> system) {
            return new Replies(system);
        }
    }
}
