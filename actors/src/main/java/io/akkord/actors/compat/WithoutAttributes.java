package io.akkord.actors.compat;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.akkord.api.GraphId;
import io.akkord.api.GraphStatus;
import io.akkord.core.graph.FormerFormats;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.protocol.ClientReply;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;

/** Encodes statuses, programs and refusals as release 0.3 does, and recovers their attributes when it decodes them. */
public final class WithoutAttributes extends SimpleModule {
    private static final long serialVersionUID = 1L;

    record Status(
            GraphId id,
            GraphStatus.State state,
            int tasks,
            int recorded,
            int dispatched,
            int failed,
            int recomputed,
            int attemptsLost,
            long epoch,
            int workers,
            Optional<String> message) {
        static Status of(GraphStatus status) {
            return new Status(
                    status.id(),
                    status.state(),
                    status.tasks(),
                    status.recorded(),
                    status.dispatched(),
                    status.failed(),
                    status.recomputed(),
                    status.attemptsLost(),
                    status.epoch(),
                    status.workers(),
                    status.message());
        }

        GraphStatus current() {
            return FormerFormats.withAttributes(new GraphStatus(
                    id, state, tasks, recorded, dispatched, failed, recomputed, attemptsLost, epoch, workers, message));
        }
    }

    record Refused(String message) {
        ClientReply.Refused current() {
            return new ClientReply.Refused(message, FormerFormats.ofRefusal(message));
        }
    }

    public WithoutAttributes() {
        super("akkord-without-attributes");
        convert(GraphStatus.class, Status.class, Status::of, Status::current);
        convert(
                ProgramCode.class,
                FormerFormats.Program.class,
                FormerFormats.Program::of,
                FormerFormats.Program::current);
        convert(ClientReply.Refused.class, Refused.class, refused -> new Refused(refused.message()), Refused::current);
    }

    private <T, F> void convert(Class<T> type, Class<F> former, Function<T, F> toFormer, Function<F, T> toCurrent) {
        addSerializer(type, new JsonSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
                provider.defaultSerializeValue(toFormer.apply(value), out);
            }
        });
        addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return toCurrent.apply(context.readValue(in, former));
            }
        });
    }
}
