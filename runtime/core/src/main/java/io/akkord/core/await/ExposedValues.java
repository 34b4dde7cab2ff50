package io.akkord.core.await;

import io.akkord.api.AkkordException;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.Updates;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.compiler.ValueEncoder;
import java.lang.invoke.MethodType;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The last value that the tasks of a graph have exposed under each name. One writer. */
public final class ExposedValues {

    private static final int MOST_NAMES = 100;
    private static final int MOST_BYTES = 32 * 1024;

    private static final int MOST_ANSWERS = 1_000;
    private static final int MOST_ANSWER_BYTES = 1 << 20;

    private final Map<String, byte[]> values = new TreeMap<>();

    /** The latest answers to updates, the oldest first. */
    private final Map<String, byte[]> answers = new LinkedHashMap<>();

    private int answerBytes;

    /** Encodes a value, and throws if it cannot be exposed. */
    public static byte[] encode(String name, Object value, ValueEncoder encoder) {
        if (name.isEmpty() || name.length() > 200 || !UnicodeText.isWellFormed(name)) {
            throw new IllegalArgumentException(
                    "the name of the exposed value is \"" + name + "\"; use 1 to 200 valid Unicode characters");
        }
        byte[] encoded = OutsideValues.encode(value, "the exposed value \"" + name + "\"", encoder);
        if (encoded.length > MOST_BYTES) {
            throw new IllegalArgumentException(
                    "the exposed value \"" + name + "\" has " + encoded.length + " bytes, and the limit is "
                            + MOST_BYTES + "; expose a summary, and keep the data in a checkpointed task");
        }
        return encoded;
    }

    /** Checks that a value which was read has the type that its reader expects. */
    @SuppressWarnings("unchecked") // checked, a primitive type by its box
    public static <S> S cast(String name, @Nullable Object value, Class<S> type) {
        Class<?> boxed = MethodType.methodType(type).wrap().returnType();
        if (!boxed.isInstance(Objects.requireNonNull(value))) {
            throw new AkkordException("the exposed value \"" + name + "\" is a "
                    + value.getClass().getTypeName() + ", not a " + boxed.getTypeName()
                    + "; ask for that type, or for an interface of it");
        }
        return (S) value;
    }

    public Optional<byte[]> get(String name) {
        return Optional.ofNullable(values.getOrDefault(name, answers.get(name)));
    }

    /** Why there is no room for a value of this name; empty if there is. */
    public Optional<String> refusal(String name) {
        return values.size() < MOST_NAMES || values.containsKey(name) || Updates.isAnswer(name)
                ? Optional.empty()
                : Optional.of("the graph exposes " + MOST_NAMES + " values, which is the limit, so it cannot expose \""
                        + name + "\"; use fewer names");
    }

    /** Of several answers to one update, the first one stays. */
    public void put(String name, byte[] value) {
        if (!Updates.isAnswer(name)) {
            values.put(name, value);
        } else if (answers.putIfAbsent(name, value) == null) {
            answerBytes += value.length;
            for (Iterator<byte[]> oldest = answers.values().iterator();
                    answers.size() > MOST_ANSWERS || answerBytes > MOST_ANSWER_BYTES;
                    oldest.remove()) {
                answerBytes -= oldest.next().length;
            }
        }
    }

    /** Returns a table that has only the answers to updates, which a repeated update must still get. */
    public ExposedValues onlyAnswers() {
        ExposedValues kept = new ExposedValues();
        answers.forEach(kept::put);
        return kept;
    }

    public void writeTo(PackedWriter out) {
        out.unsigned(values.size() + answers.size());
        List.of(values, answers)
                .forEach(table -> table.forEach((name, value) -> out.text(name).bytes(value)));
    }

    /** Makes an empty table the one that was written. */
    public void readFrom(PackedReader in) {
        for (int n = in.unsignedInt(); n > 0; n--) {
            put(in.text(), in.bytes());
        }
    }
}
