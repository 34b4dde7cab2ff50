package io.akkord.actors.admin;

import com.fasterxml.jackson.core.JsonProcessingException;
import io.akkord.actors.protocol.AdminReply;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.operation.TypedText;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.type.Supertypes;
import io.akkord.execution.value.type.UndecodableException;

/** Makes the value of a signal from the text that an operator has typed.  */
final class SignalText {
    private SignalText() {}

    /**
     * A string is the text as it is. Everything else is JSON, in which a single string, such as a date, needs no quotes.
     *
     * @return Refused if the text is wrong, and Failed if the codec does not have the class
     */
    static AdminReply convert(ValueCodec codec, String type, String text) {
        try {
            Class<?> wanted = codec.valueClass(type);
            Object value = wanted == String.class ? text : TypedText.parse(text, wanted);
            return value == null
                    ? new AdminReply.Refused("a signal cannot be null or empty; give a " + type)
                    : new AdminReply.Converted(codec.encode(value), Supertypes.of(value));
        } catch (JsonProcessingException wrong) {
            return new AdminReply.Refused("the value is not a " + type + ": " + TypedText.reason(wrong));

        } catch (NotAllowedException | UndecodableException missing) {
            return new AdminReply.Failed(String.valueOf(missing.getMessage()));
        }
    }
}
