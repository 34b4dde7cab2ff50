package io.akkord.execution.coordination;

import io.akkord.api.ClusterUnavailableException;
import io.akkord.api.Coordination;
import io.akkord.api.FencedLock;
import io.akkord.api.SharedEvent;
import io.akkord.api.SharedQueue;
import io.akkord.api.SharedVariable;
import io.akkord.api.internal.ApiAccess;
import io.akkord.core.coordination.Answer;
import io.akkord.core.coordination.ArbiterClient.Ticket;
import io.akkord.core.coordination.Ask;
import io.akkord.core.coordination.Request.Phase;
import io.akkord.execution.value.ValueCodec;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/** Makes the handles, which have no state of their own. */
record NamedObjects(CoordinationClient client, ValueCodec codec) implements Coordination {

    @Override
    public FencedLock lock(String name) {
        return new NamedLock(client, ApiAccess.INSTANCE.checkLimitName(name));
    }

    @Override
    public <T> SharedVariable<T> variable(String name, Class<T> type) {
        return new NamedVariable<>(values("variable", name, type), null);
    }

    @Override
    public <T> SharedQueue<T> queue(String name, Class<T> type) {
        return new NamedQueue<>(values("queue", name, type));
    }

    @Override
    public SharedEvent event(String name) {
        return new NamedEvent(values("event", name, Boolean.class));
    }

    private <T> NamedValues<T> values(String kind, String name, Class<T> type) {
        return new NamedValues<>(client, codec, kind + " " + ApiAccess.INSTANCE.checkLimitName(name), type);
    }

    private record NamedQueue<T>(NamedValues<T> values) implements SharedQueue<T> {

        @Override
        public void put(T value) {
            values.answer(values.ask(Ask.Kind.PUT, value), Duration.ZERO);
        }

        @Override
        public Optional<T> poll(Duration wait) {
            Answer taken = values.answer(values.ask(Ask.Kind.TAKE), wait);
            try {
                return values.decode(taken);
            } catch (RuntimeException | LinkageError unreadable) {
                values.answer(values.ask(Ask.Kind.PUT_BACK).with(taken.value()), Duration.ZERO);
                throw unreadable;
            }
        }

        @Override
        public boolean consume(Duration wait, Consumer<? super T> handler) {
            CoordinationClient client = values.client();
            Ticket ticket = client.answered(Ask.borrow(values.name()), wait);
            Answer item = Objects.requireNonNull(ticket.answer());
            if (item.outcome() == Answer.Outcome.UNKNOWN) {
                throw new ClusterUnavailableException(
                        "this process was out of contact for akkord.coordinator.lock-lease while it waited for "
                                + values.name() + "; no item is lost, so try again");
            }
            if (!item.done()) {
                return false;
            }
            client.advance(ticket, Phase.BEGUN);
            try {
                handler.accept(values.decode(item).orElseThrow());
            } catch (Throwable failed) {
                client.release(ticket);
                throw failed;
            }
            client.acknowledge(ticket);
            return true;
        }

        @Override
        public int size() {
            return (int)
                    values.answer(values.ask(Ask.Kind.COUNT), Duration.ZERO).number();
        }
    }

    /** A variable that has a value while it is set. */
    private record NamedEvent(NamedValues<Boolean> values) implements SharedEvent {

        @Override
        public void set() {
            values.answer(values.ask(Ask.Kind.WRITE, true), Duration.ZERO);
        }

        @Override
        public void clear() {
            values.answer(values.ask(Ask.Kind.WRITE), Duration.ZERO);
        }

        @Override
        public boolean await(Duration wait) {
            return values.answer(values.ask(Ask.Kind.AWAIT), wait).done();
        }
    }
}
