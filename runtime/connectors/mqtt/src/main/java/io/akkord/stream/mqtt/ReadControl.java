package io.akkord.stream.mqtt;

import com.hivemq.client.internal.mqtt.MqttClientConnectionConfig;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.util.Optional;

/**
 * Controls how the library reads from the network, because a broker may exceed the receive maximum. Mosquitto 2.0.11 sends
 * its whole backlog at once, and so uses each packet id again after 65,535 messages. If the library has not acknowledged
 * the earlier message by then, it disconnects, and the broker sends all of those messages again.
 */
final class ReadControl {

    private static final int MESSAGES_BETWEEN_PAUSES = 1_024;

    private final Mqtt5Client client;
    private int count;

    ReadControl(Mqtt5Client client) {
        this.client = client;
    }

    /**
     * Counts a message, on the network's thread, and now and then pauses until that thread has run its queued tasks. Each
     * acknowledgement is such a task, and the thread would otherwise read a megabyte before it ran some of them.
     */
    void received() {
        count = (count + 1) % MESSAGES_BETWEEN_PAUSES;
        if (count == 0) {
            channel().filter(open -> open.config().isAutoRead()).ifPresent(open -> {
                open.config().setAutoRead(false);
                open.eventLoop().execute(() -> open.config().setAutoRead(true));
            });
        }
    }

    /** Discards all further input, which stays unacknowledged. The library would log an error for each reused id. */
    void discardTheRest() {
        channel()
                .ifPresent(open -> open.pipeline().addFirst(new SimpleChannelInboundHandler<Object>() {
                    @Override
                    protected void channelRead0(ChannelHandlerContext context, Object bytes) {
                        // The superclass releases the buffer.
                    }
                }));
    }

    /** The library's API does not offer it. */
    Optional<Channel> channel() {
        return client.getConfig().getConnectionConfig().map(open -> ((MqttClientConnectionConfig) open).getChannel());
    }
}
