package io.akkord.cluster.node;

import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.javadsl.Adapter;
import akka.remote.artery.tcp.SSLEngineProvider;
import com.typesafe.config.Config;
import io.akkord.cluster.check.Greeter;
import io.akkord.cluster.settings.SettingsReader;
import io.akkord.cluster.tls.AnsweringEngine;
import io.akkord.cluster.tls.ExpiryWatch;
import io.akkord.cluster.tls.SecretEngine;
import io.akkord.cluster.tls.TlsMaterial;
import io.akkord.execution.handshake.ClusterSecret;
import io.akkord.execution.handshake.NodeAddresses;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/**
 * Guards the connections of control messages: by TLS with the certificates of {@code akkord.tls}, or else by the
 * cluster's secret. Named in {@code base.conf}; Akka makes it by reflection. Akka's own provider for PEM files does not
 * compare host names, and the one that does reads Java key stores.
 */
public final class ArteryTls implements SSLEngineProvider {

    private static final Logger LOG = LoggerFactory.getLogger(ArteryTls.class);

    private final ExtendedActorSystem system;
    private final Optional<Supplier<TlsMaterial>> material;
    private final Supplier<ClusterSecret> secret;

    public ArteryTls(ActorSystem system) {
        Config config = system.settings().config();
        this.system = (ExtendedActorSystem) system;
        this.material = SettingsReader.tls(config);
        this.secret = SettingsReader.secret(config);
        material.ifPresent(this::watch);
    }

    private void watch(Supplier<TlsMaterial> files) {
        ExpiryWatch watch = new ExpiryWatch(files, Clock.systemUTC(), text -> LOG.warn("{}", text));
        system.scheduler().scheduleWithFixedDelay(Duration.ZERO, Duration.ofMinutes(1), watch, system.dispatcher());
    }

    @Override
    public SSLEngine createServerSSLEngine(String hostname, int port) {
        SSLEngine guard = material.<SSLEngine>map(files -> files.get().serverEngine(hostname, port))
                .orElseGet(() -> SecretEngine.listening(secret.get(), ownAddress()));
        return new AnsweringEngine(
                guard, () -> Greeter.of(Adapter.toTyped(system)).greeting());
    }

    @Override
    public SSLEngine createClientSSLEngine(String hostname, int port) {
        return material.<SSLEngine>map(files -> files.get().clientEngine(hostname, port))
                .orElseGet(() -> SecretEngine.connecting(secret.get(), NodeAddresses.of(hostname, port)));
    }

    /** By which others reach this node; there may be something in between that forwards connections. */
    private InetSocketAddress ownAddress() {
        Address own = system.provider().getDefaultAddress();
        return NodeAddresses.of(own.getHost().orElseThrow(), own.getPort().orElseThrow());
    }

    @Override
    public Option<Throwable> verifyClientSession(String hostname, SSLSession session) {
        return Option.empty();
    }

    @Override
    public Option<Throwable> verifyServerSession(String hostname, SSLSession session) {
        return Option.empty();
    }
}
