package io.akkord.stream.mqtt;

import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.datatypes.MqttTopicFilter;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.Mqtt5RetainHandling;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.Mqtt5Subscribe;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.Mqtt5Subscription;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.suback.Mqtt5SubAck;
import com.hivemq.client.mqtt.mqtt5.message.subscribe.suback.Mqtt5SubAckReasonCode;
import com.hivemq.client.mqtt.mqtt5.message.unsubscribe.Mqtt5Unsubscribe;
import io.akkord.stream.value.StreamException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** Brings the subscriptions of a session into line with the source's filters. Safe for use by several threads. */
@SuppressWarnings("FutureReturnValueIgnored") // the outcomes go to callbacks
final class Subscriptions {

    /** Mosquitto retains its name in this topic. */
    private static final String VERSION = "$SYS/broker/version";

    private final MqttTopics source;
    private final ClientSettings settings;
    private final Mqtt5AsyncClient client;
    private final List<CompletableFuture<?>> requests = new CopyOnWriteArrayList<>();
    private volatile List<String> filters = List.of();
    private volatile BrokerKind named = BrokerKind.UNKNOWN;

    Subscriptions(MqttTopics source, ClientSettings settings, Mqtt5AsyncClient client) {
        this.source = source;
        this.settings = settings;
        this.client = client;
    }

    /** New filters are added before old ones are removed, so a message that matches both is not missed. */
    void update(LogSegment.Session recorded, Runnable done, Consumer<Exception> failed) {
        filters = recorded.filters();
        if (recorded.broker() != BrokerKind.MOSQUITTO
                && settings.broker() == BrokerKind.UNKNOWN
                && !readsSystemTopics()) {
            // A broker may refuse this or stay silent, which tells nothing about it.
            sent(client.subscribeWith()
                    .topicFilter(VERSION)
                    .qos(MqttQos.AT_MOST_ONCE)
                    .send());
        }
        List<Mqtt5Subscription> wanted =
                source.filters().stream().map(Subscriptions::subscription).toList();
        sent(client.subscribe(Mqtt5Subscribe.builder().addSubscriptions(wanted).build()))
                .thenCompose(this::removeOthers)
                .whenComplete((any, thrown) -> {
                    if (thrown == null) {
                        filters = source.filters();
                        done.run();
                    } else {
                        failed.accept(
                                thrown.getCause() instanceof StreamException refusal
                                        ? refusal
                                        : Troubles.of(source, thrown));
                    }
                });
    }

    /** A retained message would come again with every connection. */
    private static Mqtt5Subscription subscription(String filter) {
        return Mqtt5Subscription.builder()
                .topicFilter(filter)
                .qos(MqttQos.AT_LEAST_ONCE)
                .retainHandling(Mqtt5RetainHandling.DO_NOT_SEND)
                .build();
    }

    private CompletableFuture<?> removeOthers(Mqtt5SubAck answer) {
        if (!answer.getReasonCodes().stream().allMatch(Mqtt5SubAckReasonCode.GRANTED_QOS_1::equals)) {
            throw Troubles.refusal(
                    source, "needs QoS 1 for the filters " + source.filters() + ", but got " + answer.getReasonCodes());
        }
        List<MqttTopicFilter> others = filters.stream()
                .filter(filter -> !source.filters().contains(filter))
                .map(MqttTopicFilter::of)
                .toList();
        return others.isEmpty()
                ? CompletableFuture.completedFuture(answer)
                : sent(client.unsubscribe(
                        Mqtt5Unsubscribe.builder().addTopicFilters(others).build()));
    }

    private <T> CompletableFuture<T> sent(CompletableFuture<T> request) {
        requests.add(request);
        return request;
    }

    /** Takes note of the broker's name, and returns whether the message is no more than that. */
    boolean isAnswer(Mqtt5Publish publish) {
        if (readsSystemTopics() || !publish.getTopic().toString().equals(VERSION)) {
            return false;
        }
        named = BrokerKind.of(new String(publish.getPayloadAsBytes(), StandardCharsets.UTF_8).startsWith("mosquitto"));
        return true;
    }

    private boolean readsSystemTopics() {
        return source.filters().stream().anyMatch(filter -> filter.startsWith("$SYS"));
    }

    BrokerKind broker() {
        return settings.broker().orElse(named);
    }

    /** Returns all filters that the session may have now. */
    List<String> filters() {
        return filters;
    }

    /** The library keeps its thread for as long as a request is unanswered. */
    void cancel() {
        requests.forEach(request -> request.cancel(false));
    }
}
