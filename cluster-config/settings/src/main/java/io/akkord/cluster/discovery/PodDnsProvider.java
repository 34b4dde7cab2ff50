package io.akkord.cluster.discovery;

import akka.io.Dns;
import akka.io.SimpleDnsCache;
import akka.io.dns.AAAARecord;
import akka.io.dns.ARecord;
import akka.io.dns.CachePolicy;
import akka.io.dns.DnsProtocol;
import akka.io.dns.ResourceRecord;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.akkord.execution.handshake.NodeAddresses;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import scala.Option;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;

/** Lets Akka resolve the names of pods as {@link NodeAddresses} does. Akka creates it by reflection. */
@SuppressWarnings("deprecation") // Akka 2.8 has no other way to answer for a name.
public final class PodDnsProvider extends akka.io.InetAddressDnsProvider {
    private static final CachePolicy.Ttl TTL = new CachePolicy.Ttl(new FiniteDuration(1, TimeUnit.DAYS));

    /** Returns the settings that Akka needs on a node with this name, whose peers may have the names of pods. */
    public static Config settingsFor(String host) {
        Map<String, String> settings =
                new HashMap<>(Map.of("akka.io.dns.inet-address.provider-object", PodDnsProvider.class.getName()));
        NodeAddresses.ofPod(host)
                .ifPresent(address -> settings.put("akka.remote.artery.bind.hostname", address.getHostAddress()));
        return ConfigFactory.parseMap(settings, "the name of this pod");
    }

    @Override
    public Dns cache() {
        return new SimpleDnsCache() {
            @Override
            public Option<DnsProtocol.Resolved> cached(DnsProtocol.Resolve request) {
                Optional<InetAddress> pod = NodeAddresses.ofPod(request.name());
                return pod.isPresent() ? Option.apply(answer(request.name(), pod.get())) : super.cached(request);
            }
        };
    }

    private static DnsProtocol.Resolved answer(String name, InetAddress address) {
        ResourceRecord record =
                address instanceof Inet6Address six ? new AAAARecord(name, TTL, six) : new ARecord(name, TTL, address);
        return new DnsProtocol.Resolved(
                name,
                CollectionConverters.asScala(List.of(record)).toList(),
                CollectionConverters.asScala(List.<ResourceRecord>of()).toList());
    }
}
