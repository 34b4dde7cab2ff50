package io.akkord.stream.mqtt;

import com.hivemq.client.internal.mqtt.message.publish.MqttStatefulPublish;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import io.akkord.stream.connect.SourceRecord;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** Converts the library's messages. */
final class Publishes {

    /** The library's API has no packet ids, so they are read through these fields. A test fails if they change. */
    private static final List<Field> TO_PACKET = fields();

    private Publishes() {}

    static Message toMessage(Mqtt5Publish publish) throws IllegalAccessException {
        List<SourceRecord.Header> properties = publish.getUserProperties().asList().stream()
                .map(property -> new SourceRecord.Header(
                        property.getName().toString(),
                        property.getValue().toString().getBytes(StandardCharsets.UTF_8)))
                .toList();
        byte[] bytes =
                Message.encode(Instant.now(), publish.getTopic().toString(), publish.getPayloadAsBytes(), properties);
        return new Message(bytes, packetOf(publish), publish::acknowledge);
    }

    private static Message.Packet packetOf(Mqtt5Publish publish) throws IllegalAccessException {
        if (publish.getQos() == MqttQos.AT_MOST_ONCE) {
            return Message.Packet.UNKNOWN;
        }
        Object found = publish;
        for (Field field : TO_PACKET) {
            found = field.get(found);
        }
        MqttStatefulPublish packet = (MqttStatefulPublish) found;
        return new Message.Packet(packet.getPacketIdentifier(), packet.isDup());
    }

    private static List<Field> fields() {
        try {
            return List.of(
                    field("message.publish.MqttPublish", "confirmable"),
                    field("handler.publish.incoming.MqttIncomingPublishConfirmable", "publishWithFlows"),
                    field("handler.publish.incoming.MqttStatefulPublishWithFlows", "publish"));
        } catch (ReflectiveOperationException | RuntimeException e) {
            throw new LinkageError("the packet ids, which reveal dropped messages, cannot be read: " + e, e);
        }
    }

    private static Field field(String type, String name) throws ReflectiveOperationException {
        Field field = Class.forName("com.hivemq.client.internal.mqtt." + type).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }
}
