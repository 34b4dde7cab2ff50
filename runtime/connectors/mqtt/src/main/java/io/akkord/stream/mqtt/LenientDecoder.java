package io.akkord.stream.mqtt;

import com.hivemq.client.internal.mqtt.codec.decoder.MqttDecoder;
import com.hivemq.client.internal.mqtt.datatypes.MqttVariableByteInteger;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.lang.reflect.Method;
import java.util.List;

/**
 * Removes the properties that a record does not have from each message, before the library decodes it. Brokers pass on
 * whatever a device has put there, such as a Response Topic with a wildcard. The library would disconnect, and get the
 * same message on every later connection.
 */
final class LenientDecoder extends ByteToMessageDecoder {

    private static final int PUBLISH = 3;
    private static final int QOS_BITS = 0b0110;

    private static final int PAYLOAD_FORMAT = 0x01;
    private static final int EXPIRY = 0x02;
    private static final int CONTENT_TYPE = 0x03;
    private static final int RESPONSE_TOPIC = 0x08;
    private static final int CORRELATION_DATA = 0x09;
    private static final int SUBSCRIPTION_ID = 0x0b;
    private static final int USER_PROPERTY = 0x26;

    private final ChannelHandler strict;
    private final Method decode;

    private LenientDecoder(ChannelHandler strict) throws NoSuchMethodException {
        this.strict = strict;
        this.decode =
                MqttDecoder.class.getDeclaredMethod("decode", ChannelHandlerContext.class, ByteBuf.class, List.class);
        decode.setAccessible(true);
    }

    /** Must be called on the network's thread between two packets. Netty hands over the bytes that are not decoded yet. */
    static void install(Channel channel) throws NoSuchMethodException {
        ChannelHandler strict = channel.pipeline().get(MqttDecoder.NAME);
        channel.pipeline().replace(strict, MqttDecoder.NAME, new LenientDecoder(strict));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out)
            throws ReflectiveOperationException {
        int start = in.readerIndex();
        int header = in.readUnsignedByte();
        int length = MqttVariableByteInteger.decode(in);
        if (header >> 4 != PUBLISH || length < 0 || length > in.readableBytes()) {
            decode.invoke(strict, context, in.readerIndex(start), out);
            return;
        }
        ByteBuf body = in.readSlice(length);
        int decoded = out.size();
        decode.invoke(strict, context, cleaned(header, body, in.slice(start, in.readerIndex() - start)), out);
        if (out.size() == decoded) {
            // The library has refused the packet and is disconnecting, so no later one may be acknowledged.
            in.clear();
        }
    }

    /** Returns the whole packet as it is if nothing is to be removed, or if it is malformed, which the library then reports. */
    private static ByteBuf cleaned(int header, ByteBuf body, ByteBuf whole) {
        try {
            body.skipBytes(body.readUnsignedShort() + ((header & QOS_BITS) == 0 ? 0 : Short.BYTES));
            int topicAndId = body.readerIndex();
            int length = MqttVariableByteInteger.decode(body);
            if (length <= 0) {
                return whole;
            }
            ByteBuf kept = needed(body.readSlice(length));
            return kept.readableBytes() == length ? whole : packet(header, body.slice(0, topicAndId), kept, body);
        } catch (IndexOutOfBoundsException | IllegalArgumentException malformed) {
            return whole;
        }
    }

    /** The client allows no topic aliases, so there are no other properties. */
    private static ByteBuf needed(ByteBuf properties) {
        ByteBuf kept = Unpooled.buffer(properties.readableBytes());
        while (properties.isReadable()) {
            int start = properties.readerIndex();
            switch (properties.readUnsignedByte()) {
                case PAYLOAD_FORMAT -> properties.skipBytes(Byte.BYTES);
                case EXPIRY -> properties.skipBytes(Integer.BYTES);
                case CONTENT_TYPE, RESPONSE_TOPIC, CORRELATION_DATA -> skipText(properties);
                case USER_PROPERTY -> {
                    skipText(properties);
                    skipText(properties);
                    kept.writeBytes(properties, start, properties.readerIndex() - start);
                }
                case SUBSCRIPTION_ID -> {
                    MqttVariableByteInteger.decode(properties);
                    kept.writeBytes(properties, start, properties.readerIndex() - start);
                }
                default -> throw new IllegalArgumentException();
            }
        }
        return kept;
    }

    private static void skipText(ByteBuf in) {
        in.skipBytes(in.readUnsignedShort());
    }

    private static ByteBuf packet(int header, ByteBuf topicAndId, ByteBuf properties, ByteBuf payload) {
        int length = topicAndId.readableBytes()
                + MqttVariableByteInteger.encodedLength(properties.readableBytes())
                + properties.readableBytes()
                + payload.readableBytes();
        ByteBuf packet = Unpooled.buffer(1 + MqttVariableByteInteger.encodedLength(length) + length);
        MqttVariableByteInteger.encode(length, packet.writeByte(header));
        MqttVariableByteInteger.encode(properties.readableBytes(), packet.writeBytes(topicAndId));
        return packet.writeBytes(properties).writeBytes(payload);
    }
}
