package io.akkord.cluster.console.run;

import io.akkord.api.Parts;
import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.UnicodeText;
import io.akkord.cluster.cli.output.ValueView;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.layout.Classless;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Writes an encoded value as text of bounded length. It loads no class of the user's, and masks what looks like a secret. */
public final class ValueText {
    static final ValueCodec CODEC = new ValueCodec(
            AllowList.of(List.of("io.akkord.api.**", "io.akkord.table.**")), ValueText.class.getClassLoader());

    private static final int LONGEST = 4_000;

    private final StringBuilder text = new StringBuilder();

    private ValueText() {}

    /** Empty if the value needs classes, as those that release 0.2 has stored do. */
    public static Optional<String> of(byte[] encoded) {
        ValueText writer = new ValueText();
        try {
            writer.write(CODEC.decodeWithoutClasses(encoded));
        } catch (RuntimeException | StackOverflowError | LinkageError unreadable) {
            return Optional.empty();
        }
        return Optional.of(UnicodeText.abbreviate(writer.text.toString(), LONGEST, "… (shortened)"));
    }

    private void write(@Nullable Object value) {
        if (value instanceof Classless object) {
            writeObject(object.type(), object.content());
        } else if (value instanceof Record record) {
            writeObject(record.getClass().getName(), components(record));
        } else if (value instanceof Map<?, ?> map) {
            writeEntries(map, this::write);
        } else if (value instanceof Collection<?> elements) {
            writeAll("[", elements.iterator(), this::write, "]");
        } else if (value instanceof Parts<?> parts) {
            write(parts.toList());
        } else if (value instanceof Optional<?> optional) {
            writeAll("Optional[", optional.stream().iterator(), this::write, "]");
        } else if (value instanceof Map.Entry<?, ?> entry) {
            write(Collections.singletonMap(entry.getKey(), entry.getValue()));
        } else if (value != null && value.getClass().isArray()) {
            writeAll("[", IntStream.range(0, Array.getLength(value)).iterator(), i -> write(Array.get(value, i)), "]");
        } else {
            String plain = Redaction.text(UnicodeText.abbreviate(String.valueOf(value), 2 * LONGEST, ""));
            text.append(value instanceof String ? ValueView.json(plain) : plain);
        }
    }

    private void writeObject(String type, Object content) {
        String simple = type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('$')) + 1);
        if (content instanceof Map<?, ?> members) {
            text.append(simple).append(' ');
            writeEntries(members, text::append);
        } else if (content instanceof String constant) {
            text.append(constant.isEmpty() ? simple : Redaction.text(constant));
        } else {
            write(content);
        }
    }

    private static Map<String, @Nullable Object> components(Record record) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                Method accessor = component.getAccessor();
                accessor.setAccessible(true);
                members.put(component.getName(), accessor.invoke(record));
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException(e);
            }
        }
        return members;
    }

    private void writeEntries(Map<?, ?> map, Consumer<Object> key) {
        writeAll(
                "{",
                map.entrySet().iterator(),
                entry -> {
                    key.accept(entry.getKey());
                    text.append(": ");
                    if (entry.getKey() instanceof String name
                            && Redaction.namesSecret(name)
                            && !(entry.getValue() instanceof Boolean)) {
                        text.append(Redaction.MASK);
                    } else {
                        write(entry.getValue());
                    }
                },
                "}");
    }

    private <T> void writeAll(String open, Iterator<T> elements, Consumer<T> each, String close) {
        text.append(open);
        while (elements.hasNext() && text.length() <= LONGEST) {
            each.accept(elements.next());
            text.append(elements.hasNext() ? ", " : "");
        }
        text.append(close);
    }
}
