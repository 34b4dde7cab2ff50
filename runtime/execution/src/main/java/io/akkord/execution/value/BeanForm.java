package io.akkord.execution.value;

import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.bean.Cbor;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.layout.BeanMigration;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.Layout;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.state.HiddenState;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.io.IOException;
import java.lang.reflect.Modifier;
import org.jspecify.annotations.Nullable;

/**
 * Any other class: its name, and its fields as CBOR through Jackson, if it comes back from that with all that was in it. If
 * not it is written as {@link FieldForm} does. Which of both it is depends on the value alone, so that equal values have equal
 * bytes in every process.
 */
final class BeanForm {

    private static final ClassValue<Layout> LAYOUTS = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return BeanMigration.layout(Tags.BEAN, type);
        }
    };

    private final Class<?> type;
    private final byte[] described;
    private final HiddenState hidden;
    private final boolean isPlain;
    private volatile boolean comesBack;
    private volatile boolean isUnknown;

    private BeanForm(Class<?> type) {
        this.type = type;
        this.described = Forms.describe(type);
        this.hidden = HiddenState.of(type);
        this.isPlain = BeanTypes.isPlain(type) && !hidden.mayBeLost();
        this.isUnknown = BeanTypes.isLost(type);
    }

    static Form form(Class<?> type) {
        BeanForm form = new BeanForm(type);
        boolean isOfLibrary = StableNames.isOfLibrary(type);
        return (out, value) -> {
            if (SingletonForm.writeConstant(out, value, form.described)) {
                return;
            }
            byte[] fields = form.encode(out, value);
            if (fields == null) {
                FieldForm.of(type).write(out, value);
                return;
            }
            if (!isOfLibrary) {
                out.describe(LAYOUTS.get(type));
            }
            out.oneByte(Tags.BEAN);
            out.type(type, form.described);
            out.unsigned(fields.length);
            out.raw(fields);
        };
    }

    /** The fields as Jackson writes them; null if it would not bring them back. */
    private byte @Nullable [] encode(ValueWriter out, Object value) {
        if (isUnknown) {
            return null;
        }
        try {
            byte[] fields = Cbor.of(type).writeValueAsBytes(value);
            if (isPlain && comesBack && FieldForm.of(type).hasDeclaredElements(value)) {
                hidden.warnOfOmitted(value);
                return fields;
            }
            if (!new SameState(out).of(value, Cbor.of(type).readValue(fields, type))) {
                return null;
            }
            comesBack = true;
            return fields;
        } catch (InvalidDefinitionException e) {
            // Of no object of this class does Jackson know how to make it.
            isUnknown = e.getType() != null && e.getType().hasRawClass(type);
            return null;
        } catch (IOException | Unencodable e) {
            return null;
        }
    }

    static Object read(ValueReader in) {
        StoredType stored = in.type();
        byte[] fields = in.bytes();
        if (in.isClassless()) {
            return new Classless(stored.name(), BeanMigration.withoutClass(fields));
        }
        Class<?> type = in.find(stored);
        if (!isOfFields(type)) {
            throw in.damaged(type.getName() + " cannot be decoded from fields on this node");
        }
        try {
            return SingletonForm.resolved(in, in.require(Object.class, read(in, fields, type)));
        } catch (IOException e) {
            throw new UndecodableException(
                    "a value of class " + type.getName() + " cannot be decoded: " + firstLine(e)
                            + ". Maybe the class differs between nodes; use the same jar on all",
                    e);
        }
    }

    private static Object read(ValueReader in, byte[] fields, Class<?> type) throws IOException {
        Layout present = LAYOUTS.get(type);
        Layout stored = in.layout(present.key());
        if (stored != null && !stored.equals(present) && in.migrates()) {
            return BeanMigration.read(fields, type);
        }
        try {
            return Cbor.of(type).readValue(fields, type);
        } catch (UnrecognizedPropertyException lostField) {
            if (!in.migrates()) {
                throw lostField;
            }
            return BeanMigration.read(fields, type);
        }
    }

    /** Whether objects of the class travel by their fields. */
    static boolean isOfFields(Class<?> type) {
        return !type.isArray()
                && !type.isEnum()
                && !type.isRecord()
                && !type.isPrimitive()
                && !Modifier.isAbstract(type.getModifiers())
                && RefusedClasses.reason(type).isEmpty();
    }

    private static String firstLine(Throwable e) {
        String message = String.valueOf(e.getMessage());
        return message.lines().findFirst().orElse(message);
    }
}
