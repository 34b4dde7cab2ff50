package io.akkord.cluster.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.artery.ArteryTransport;
import akka.remote.artery.tcp.ArteryTcpTransport;
import akka.stream.scaladsl.Sink;
import akka.stream.scaladsl.Source;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import scala.concurrent.Future;

@Timeout(60)
class ActorSystemsTest {

    private static final Config REMOTE = ConfigFactory.parseString("""
                    akka.actor.provider = remote
                    akka.remote.warn-about-direct-use = off
                    akka.remote.artery { transport = tcp, canonical { hostname = "127.0.0.1", port = 0 } }
                    """).withFallback(ConfigFactory.load());

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(new InetSocketAddress("127.0.0.1", port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static ActorSystem<Void> withEndlessStream() {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "held", REMOTE);
        ArteryTcpTransport transport = Remoting.transport(system).orElseThrow();
        Future<Done> stream = Source.never().runWith(Sink.ignore(), transport.materializer());
        transport.updateStreamMatValues(
                -1, new ArteryTransport.InboundStreamMatValues<>(NotUsed.getInstance(), stream));
        return system;
    }

    @Test
    void aTerminationThatAkkaBeginsFinishesAlthoughAConnectionStaysOpen() {
        ActorSystem<Void> system = withEndlessStream();
        ActorSystems.watchTermination(system);

        system.terminate();

        assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofSeconds(40));
    }

    @Test
    void aStreamOfAConnectionThatGoesOnDoesNotKeepItsSystem() {
        ActorSystem<Void> system = withEndlessStream();

        ActorSystems.abandon(system, 40);

        assertThat(system.getWhenTerminated().toCompletableFuture()).isDone();
    }

    @Test
    void aSystemThatDoesNotEndLetsItsSuccessorHaveThePort() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        ActorSystem<Void> system = ActorSystem.create(
                Behaviors.setup(context -> {
                    begun.countDown();
                    return Behaviors.receive(Void.class)
                            .onSignal(PostStop.class, stopped -> {
                                end.await();
                                return Behaviors.same();
                            })
                            .build();
                }),
                "stuck",
                REMOTE);
        int port = ActorSystems.address(system).port();
        try {
            begun.await();
            ActorSystems.abandon(system, 1);
            while (!isFree(port)) {
                Thread.onSpinWait();
            }
            assertThat(system.getWhenTerminated().toCompletableFuture()).isNotDone();
        } finally {
            end.countDown();
        }
    }
}
