package io.akkord.actors.serialization;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.akkord.api.internal.UnicodeText;
import java.io.IOException;

/** Refuses a text with a lone surrogate. No node sends one and no journal can hold one, but Jackson's CBOR parser lets it pass. */
public final class WellFormedTexts extends SimpleModule {
    private static final long serialVersionUID = 1L;

    public WellFormedTexts() {
        super("akkord-well-formed-texts");
        addDeserializer(String.class, new StringDeserializer() {
            private static final long serialVersionUID = 1L;

            @Override
            public String deserialize(JsonParser in, DeserializationContext context) throws IOException {
                return checked(super.deserialize(in, context), context);
            }
        });
        addKeyDeserializer(String.class, new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) throws IOException {
                return checked(key, context);
            }
        });
    }

    private static String checked(String text, DeserializationContext context) throws JsonMappingException {
        if (text != null && !UnicodeText.isWellFormed(text)) {
            throw JsonMappingException.from(context, UnicodeText.describeLoneSurrogate("the text", text));
        }
        return text;
    }
}
