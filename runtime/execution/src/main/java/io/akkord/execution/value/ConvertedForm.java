package io.akkord.execution.value;

import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.value.bytes.ByteWriter;
import io.akkord.execution.value.convert.BoundValues;
import io.akkord.execution.value.convert.Converter;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A class that may have a {@link Converter}, which depends on the program. If it has one, the converter's name and kind are written,
 * and then the value that the converter has made.
 */
final class ConvertedForm implements Form {

    private static final List<Converter.Kind> KINDS = List.of(Converter.Kind.values());

    private final Class<?> type;
    private final Supplier<Form> choice;
    private volatile @Nullable Form plain;

    /** @param choice gives the form without a converter, which some classes cannot have */
    ConvertedForm(Class<?> type, Supplier<Form> choice) {
        this.type = type;
        this.choice = choice;
    }

    @Override
    public Form chosenBy(ValueWriter out) {
        return out.converter(type) == null ? plain() : this;
    }

    @Override
    public void write(ValueWriter out, Object value) {
        Converter converter = Objects.requireNonNull(out.converter(type));
        if (out.isExact()) {
            writeConverted(out, value, converter);
        } else {
            writeLeniently(out, value, converter);
        }
    }

    private Form plain() {
        Form known = plain;
        if (known == null) {
            plain = known = choice.get();
        }
        return known;
    }

    /** Returns whether the copy of a value is equal to it even without the converter. */
    static boolean isOptional(Converter converter, Object value) {
        return converter.kind() == Converter.Kind.LIBRARY
                && (value instanceof List<?> || value instanceof Set<?> || value instanceof Map<?, ?>);
    }

    @SuppressWarnings("ReferenceEquality")
    private void writeConverted(ValueWriter out, Object value, Converter converter) {
        Object stored;
        try {
            stored = converter.store().apply(value, collection -> KeyOrder.arranged(out, collection));
        } catch (Unencodable | ByteWriter.TooLarge e) {
            throw e;
        } catch (RuntimeException | LinkageError e) {
            throw new Unencodable(type.getName() + " cannot be encoded, because "
                    + converter.kind().words() + " failed: " + e);
        }
        if (stored == Converter.DECLINED) {
            plain().write(out, value);
            return;
        }
        out.enter();
        out.oneByte(Tags.CONVERTED);
        out.type(converter.name(), converter.kind().ordinal());
        Forms.write(out, stored);
        out.leave();
    }

    /** The calls that a graph with lenient values has recorded are recognized only in the format that they have. */
    private void writeLeniently(ValueWriter out, Object value, Converter converter) {
        if (!isOptional(converter, value)) {
            out.inexact(type, "this graph cannot use " + converter.kind().words());
        }
        try {
            plain().write(out, value);
        } catch (Unencodable refused) {
            if (isOptional(converter, value)) {
                throw refused;
            }
            throw new Unencodable(type.getName() + " cannot be encoded, because "
                    + converter.kind().words()
                    + " is not available in this graph, which an earlier release began; submit a new graph");
        }
    }

    static Object read(ValueReader in) {
        StoredType name = in.type();
        if (name.shape() < 0 || name.shape() >= KINDS.size()) {
            throw in.damaged("there is no kind of converter with the number " + name.shape());
        }
        Converter.Kind kind = KINDS.get(name.shape());
        if (in.isClassless()) {
            Object stored = in.value();
            Object content = kind == Converter.Kind.SERIALIZER ? BoundValues.withoutClass(stored) : stored;
            return new Classless(name.name(), Objects.requireNonNullElse(content, List.of()));
        }
        Object stored = in.value();
        try {
            return in.converter(kind, name.name()).restore().apply(stored);
        } catch (UndecodableException | NotAllowedException | Unencodable e) {
            throw e;
        } catch (TypeNotPresentException e) {
            throw new UndecodableException(
                    "class " + e.typeName() + " of a value is not on this node."
                            + " Put its jar on the class path of every worker (akkord node --classpath)",
                    e);
        } catch (RuntimeException | LinkageError e) {
            throw new UndecodableException(
                    "a value of class " + name.name() + " cannot be decoded, because " + kind.words() + " failed: " + e,
                    e);
        }
    }
}
