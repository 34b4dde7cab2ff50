package io.akkord.execution.client;

import io.akkord.api.AkkordException;
import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.outbox.OutboxDelivery;
import io.akkord.core.protocol.ClientReply;
import io.akkord.core.protocol.GraphCommand;
import io.akkord.core.protocol.ReplyInbox;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tells a listener each new status of a graph until its end. Renewing the subscription also renews the lease of an open graph. */
public final class StatusWatch {
    private static final Logger LOG = LoggerFactory.getLogger(StatusWatch.class);
    private static final Duration RENEW = Duration.ofSeconds(2);

    private final GatewayClient gateway;
    private final String graph;
    private final Consumer<GraphStatus> listener;
    private final Consumer<AkkordException> lost;
    private final AtomicBoolean isFinished = new AtomicBoolean();
    private final AtomicBoolean isSearching = new AtomicBoolean();
    private volatile Optional<ReplyInbox> inbox = Optional.empty();
    private volatile @Nullable GraphStatus last;
    private volatile boolean isAnswered = true;
    private @Nullable Gateways transport;
    private Runnable avoid = () -> {};

    private StatusWatch(
            GatewayClient gateway, String graph, Consumer<GraphStatus> listener, Consumer<AkkordException> lost) {
        this.gateway = gateway;
        this.graph = graph;
        this.listener = listener;
        this.lost = lost;
    }

    /** @param lost is told why no further status will come, unless the graph has ended */
    public static void start(
            GatewayClient gateway, String graph, Consumer<GraphStatus> listener, Consumer<AkkordException> lost) {
        new StatusWatch(gateway, graph, listener, lost).renew();
    }

    private void renew() {
        if (gateway.isClosed()) {
            fail(new ClusterUnavailableException("the session is closed"));
        }
        if (isFinished.get()) {
            return;
        }
        try {
            subscribe();
        } catch (RuntimeException e) {
            LOG.debug("the watch of graph {} is renewed later", graph, e);
        }
        gateway.runtime().after(RENEW).execute(this::renew);
    }

    private void subscribe() {
        Gateways present = gateway.gateways();
        if (!present.equals(transport)) {
            transport = present;
            inbox = present.openInbox(this::onReply);
        } else if (!isAnswered) {
            avoid.run();
        }
        isAnswered = false;
        inbox.ifPresent(open -> avoid = gateway.tell(graph, new GraphCommand.WatchGraph(open.address())));
    }

    private void onReply(ClientReply reply) {
        isAnswered = true;
        if (!(reply instanceof ClientReply.Status known)) {
            fail(ResultFetcher.exception(reply));
        } else if (known.status().epoch() == 0) {
            onUnknown(known.status().id());
        } else if (!isFinished.get() && !known.status().equals(last)) {
            last = known.status();
            if (known.status().state().isFinal()) {
                finish();
            }
            call(() -> listener.accept(known.status()));
        }
    }

    /** The start of the graph may still be in the outbox. If it was, the next renewal of the subscription finds the graph. */
    private void onUnknown(GraphId id) {
        if (last != null || !gateway.hasDurableJournal()) {
            fail(ResultFetcher.unknown(id));
        } else if (isSearching.compareAndSet(false, true)) {
            gateway.ask(graph, GraphCommand.GetStatus::new).whenComplete((reply, silence) -> {
                isSearching.set(false);
                if (reply != null && OutboxDelivery.mayPrecedeStart(reply)) {
                    fail(ResultFetcher.unknown(id));
                }
            });
        }
    }

    private void fail(AkkordException reason) {
        if (finish()) {
            call(() -> lost.accept(reason));
        }
    }

    private boolean finish() {
        boolean isFirst = isFinished.compareAndSet(false, true);
        if (isFirst) {
            inbox.ifPresent(open -> open.close().run());
        }
        return isFirst;
    }

    private void call(Runnable callback) {
        gateway.runtime().notifyListener(() -> {
            try {
                callback.run();
            } catch (RuntimeException | AssertionError e) {
                LOG.error("a listener to the progress of graph {} has failed", graph, e);
            }
        });
    }
}
