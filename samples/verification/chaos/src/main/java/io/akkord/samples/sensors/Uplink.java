package io.akkord.samples.sensors;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5PublishBuilder;
import io.akkord.cluster.postgres.Mosquitto;
import io.reactivex.Flowable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A connection on which devices publish to a local broker. */
public final class Uplink implements AutoCloseable {

    private final Mqtt5AsyncClient client;

    /** Connects without credentials. */
    public Uplink(Mosquitto broker) {
        this.client = Mqtt5Client.builder()
                .serverHost("127.0.0.1")
                .serverPort(broker.port())
                .buildAsync();
        client.connect().join();
    }

    /** Begins a message with QoS 1. */
    public static Mqtt5PublishBuilder.Complete message(String topic, String text) {
        return Mqtt5Publish.builder()
                .topic(topic)
                .qos(MqttQos.AT_LEAST_ONCE)
                .payload(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Publishes messages in their order, and waits until the broker has acknowledged them. */
    public void publish(List<Mqtt5Publish> messages) {
        client.toRx()
                .publish(Flowable.fromIterable(messages))
                .blockingForEach(result -> result.getError().ifPresent(error -> {
                    throw new UncheckedIOException(new IOException("the broker has not taken a message", error));
                }));
    }

    @Override
    public void close() {
        client.disconnect().join();
    }
}
