package io.akkord.stream.mqtt;

import com.hivemq.client.mqtt.MqttGlobalPublishFilter;
import com.hivemq.client.mqtt.datatypes.MqttQos;
import com.hivemq.client.mqtt.mqtt5.Mqtt5AsyncClient;
import com.hivemq.client.mqtt.mqtt5.Mqtt5Client;
import com.hivemq.client.mqtt.mqtt5.message.connect.connack.Mqtt5ConnAck;
import com.hivemq.client.mqtt.mqtt5.message.publish.Mqtt5Publish;
import io.akkord.api.internal.concurrent.Delays;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.value.StreamException;
import io.reactivex.disposables.Disposable;
import io.reactivex.schedulers.Schedulers;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One connection to the broker, which is opened at once and never again. Safe for use by several threads. */
@SuppressWarnings("FutureReturnValueIgnored") // the listener learns of each failure of the connection
final class Connection implements AutoCloseable {

    private static final int TIMEOUT_SECONDS = 10;
    private static final int CLOSE_SECONDS = 5;
    private static final int KEEP_ALIVE_SECONDS = 20;

    private final MqttTopics source;
    private final ClientSettings settings;
    private final Arrivals arrivals = new Arrivals();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Mqtt5AsyncClient client;
    private final ReadControl reads;
    private final Subscriptions subscriptions;
    private final Disposable flow;
    private final CompletableFuture<Mqtt5ConnAck> answer;
    private volatile boolean isSessionRecorded;
    private volatile boolean hasWarned;
    private volatile boolean isTakenOver;

    Connection(MqttTopics source, ClientSettings settings) throws IOException {
        this.source = source;
        this.settings = settings;
        this.client = client(source, settings);
        this.reads = new ReadControl(client);
        this.subscriptions = new Subscriptions(source, settings, client);
        // The library acknowledges and discards what nobody listens to, so this begins before the connection and ends
        // after it.
        this.flow = client.toRx().publishes(MqttGlobalPublishFilter.ALL, true).subscribe(this::receive, this::abort);
        this.answer = client.connectWith()
                .cleanStart(false)
                .sessionExpiryInterval(settings.sessionExpiry().toSeconds())
                .keepAlive(KEEP_ALIVE_SECONDS)
                .send();
    }

    private Mqtt5AsyncClient client(MqttTopics topics, ClientSettings given) throws IOException {
        String broker = topics.broker();
        return Mqtt5Client.builder()
                .identifier(topics.clientId())
                .simpleAuth(given.credentials())
                .transportConfig()
                .serverHost(broker.substring(0, broker.lastIndexOf(':')).replaceAll("[\\[\\]]", ""))
                .serverPort(MqttTopics.portOf(broker))
                .sslConfig(given.tls())
                .socketConnectTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .mqttConnectTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .applyTransportConfig()
                .executorConfig()
                .nettyExecutor(new OwnThread())
                .nettyThreads(1)
                .applicationScheduler(Schedulers.from(Runnable::run))
                .applyExecutorConfig()
                .addConnectedListener(context -> tolerateProperties())
                .addDisconnectedListener(context -> {
                    isTakenOver = Troubles.isTakeover(context.getCause());
                    fail(Troubles.of(topics, context.getCause()));
                    ended.complete(true);
                })
                .buildAsync();
    }

    private void tolerateProperties() {
        try {
            LenientDecoder.install(reads.channel().orElseThrow());
        } catch (NoSuchMethodException | RuntimeException | LinkageError e) {
            fail(Troubles.unsupportedLibrary(source, e));
        }
    }

    /** The library shares a thread among the clients of one executor, and {@link Arrivals} may block it. */
    private static final class OwnThread implements Executor {
        @Override
        public void execute(Runnable loop) {
            Thread thread = new Thread(loop, "akkord-mqtt-network");
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Waits for the broker's answer, and returns whether it had the session. */
    boolean awaitSession() throws IOException, InterruptedException {
        try {
            return answer.get(4L * TIMEOUT_SECONDS, TimeUnit.SECONDS).isSessionPresent();
        } catch (ExecutionException | TimeoutException e) {
            Exception trouble = Troubles.of(source, e);
            if (trouble instanceof StreamException refusal) {
                throw refusal;
            }
            throw (IOException) trouble;
        }
    }

    /** Does not wait, because the broker's answer may come behind its whole backlog. */
    void subscribe(LogSegment.Session recorded) {
        isSessionRecorded = true;
        subscriptions.update(recorded, arrivals::subscribed, this::fail);
    }

    /** It must not throw, because that would end the flow while the connection is open. */
    private void receive(Mqtt5Publish publish) {
        try {
            if (publish.getQos() == MqttQos.AT_MOST_ONCE) {
                if (subscriptions.isAnswer(publish)) {
                    return;
                }
                warnOfQos(publish);
            }
            arrivals.add(Publishes.toMessage(publish));
            reads.received();
        } catch (IllegalAccessException | LinkageError e) {
            fail(Troubles.unsupportedLibrary(source, e));
        } catch (InterruptedException | RuntimeException | OutOfMemoryError e) {
            abort(e);
        }
    }

    private void warnOfQos(Mqtt5Publish publish) {
        if (!hasWarned) {
            hasWarned = true;
            StreamLog.warn(
                    "The topic " + publish.getTopic() + " of " + source.label()
                            + " has a message with QoS 0. The broker"
                            + " does not keep such messages while no worker is connected, so let the devices publish with QoS 1.");
        }
    }

    private void abort(Throwable cause) {
        fail(Troubles.of(source, cause));
    }

    void fail(Exception cause) {
        if (!arrivals.isClosed()) {
            failure.compareAndSet(null, cause);
        }
        arrivals.close();
    }

    @Nullable
    Exception failure() {
        return failure.get();
    }

    /** Whether the broker has ended it because another client has connected with the same id. */
    boolean isTakenOver() {
        return isTakenOver;
    }

    Arrivals arrivals() {
        return arrivals;
    }

    ClientSettings settings() {
        return settings;
    }

    BrokerKind broker() {
        return subscriptions.broker();
    }

    List<String> filters() {
        return subscriptions.filters();
    }

    /** Sends the acknowledgements so far and disconnects. It waits briefly, so that the next connection repeats none. */
    @Override
    public void close() {
        arrivals.close();
        answer.thenAccept(accepted -> {
            if (accepted.isSessionPresent() || isSessionRecorded) {
                client.disconnect();
            } else {
                // The log does not know yet that the session is new, so the next connection must find none either.
                client.disconnectWith().sessionExpiryInterval(0).send();
            }
            reads.discardTheRest();
        });
        Delays.completeOnTimeout(
                        ended.thenRun(() -> {
                                    subscriptions.cancel();
                                    flow.dispose();
                                })
                                .copy(),
                        null,
                        CLOSE_SECONDS,
                        TimeUnit.SECONDS)
                .join();
    }
}
