package io.akkord.stream.internal.registry;

import io.akkord.stream.value.StreamException;
import java.util.Map;
import javax.net.ssl.SSLSocketFactory;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.security.ssl.DefaultSslEngineFactory;

/** Lets Kafka's client load the key store and the trust store, so that they have the same formats as for the brokers. */
final class RegistryTls {

    private RegistryTls() {}

    static SSLSocketFactory sockets(Map<String, String> settings) {
        try (DefaultSslEngineFactory engines = new DefaultSslEngineFactory()) {
            engines.configure(new ConfigDef().withClientSslSupport().parse(settings));
            return engines.sslContext().getSocketFactory();
        } catch (KafkaException e) {
            throw new StreamException("The TLS settings of the schema registry cannot be used: " + e.getMessage()
                    + (e.getCause() == null ? "" : ": " + e.getCause())
                    + "; correct them in the file passed to withSettings");
        }
    }
}
