package io.akkord.actors.serialization;

import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import io.akkord.core.protocol.Recipient;
import java.io.IOException;

/** References to actors as texts that every node understands. */
final class ActorRefModule extends SimpleModule {

    private static final long serialVersionUID = 1L;

    @SuppressWarnings({"rawtypes", "unchecked"}) // A class literal has no type arguments.
    ActorRefModule(ExtendedActorSystem system) {
        super("akkord-actor-refs");
        addSerializer(new StdScalarSerializer<Recipient>(Recipient.class) {
            private static final long serialVersionUID = 1L;

            @Override
            public void serialize(Recipient recipient, JsonGenerator out, SerializerProvider provider)
                    throws IOException {
                provider.defaultSerializeValue(ActorRecipient.refOf(recipient), out);
            }
        });
        addDeserializer(Recipient.class, new StdScalarDeserializer<Recipient>(Recipient.class) {
            private static final long serialVersionUID = 1L;

            @Override
            public Recipient deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return ActorRecipient.of(context.readValue(in, ActorRef.class));
            }
        });
        addSerializer(new StdScalarSerializer<ActorRef>(ActorRef.class) {
            private static final long serialVersionUID = 1L;

            @Override
            public void serialize(ActorRef ref, JsonGenerator out, SerializerProvider provider) throws IOException {
                out.writeString(resolver(system).toSerializationFormat(ref));
            }
        });
        addDeserializer(ActorRef.class, new StdScalarDeserializer<ActorRef>(ActorRef.class) {
            private static final long serialVersionUID = 1L;

            @Override
            public ActorRef deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return in.hasToken(JsonToken.VALUE_STRING)
                        ? resolver(system).resolveActorRef(context.readValue(in, String.class))
                        : (ActorRef) context.handleUnexpectedToken(ActorRef.class, in);
            }
        });
    }

    /** Not before a message is there: serializers are made while the system starts. */
    private static ActorRefResolver resolver(ExtendedActorSystem system) {
        return ActorRefResolver.get(Adapter.toTyped(system));
    }
}
