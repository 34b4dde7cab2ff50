package io.akkord.execution.value;

import io.akkord.api.Blob;
import io.akkord.api.Portable;
import io.akkord.api.internal.ApiAccess;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.convert.Converters;
import io.akkord.execution.value.type.DeclaredType;
import io.akkord.execution.value.type.Unencodable;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the form of a class when it is written, once per class, and of a tag when it is read. */
final class Forms {

    /** Collects forms while the tables below are made. */
    static final class Table {
        private final Map<Class<?>, Form> byClass = new HashMap<>();
        private final Map<Class<?>, Form> byKind = new LinkedHashMap<>();
        private final Form.@Nullable Reading[] byTag = new Form.Reading[Tags.COUNT];

        /** The form of exactly this class. */
        <T> void add(int tag, Class<T> type, TypedWriting<T> writing, Form.Reading reading) {
            add(type, (out, value) -> {
                out.oneByte(tag);
                writing.write(out, value);
            });
            add(tag, reading);
        }

        /** The form of exactly this class, which writes its own tag. */
        <T> void add(Class<T> type, TypedWriting<T> writing) {
            byClass.put(type, (out, value) -> writing.write(out, type.cast(value)));
        }

        /** The form of all classes of the JDK that are of this type. */
        <T> void addAll(int tag, Class<T> type, TypedWriting<T> writing, Form.Reading reading) {
            byKind.put(type, (out, value) -> {
                out.oneByte(tag);
                writing.write(out, type.cast(value));
            });
            add(tag, reading);
        }

        @Nullable
        Form ofKind(Class<?> type) {
            return byKind.keySet().stream()
                    .filter(kind -> kind.isAssignableFrom(type) && RefusedClasses.isJdk(type))
                    .findFirst()
                    .map(byKind::get)
                    .orElse(null);
        }

        /** A tag whose values have many classes. */
        void add(int tag, Form.Reading reading) {
            byTag[tag] = reading;
        }
    }

    /** Writes a value of one class. */
    interface TypedWriting<T> {
        void write(ValueWriter out, T value);
    }

    private static final Table TABLE = new Table();

    static {
        TABLE.add(Tags.NULL, in -> null);
        ScalarForms.addTo(TABLE);
        ArrayForms.addTo(TABLE);
        CollectionForms.addTo(TABLE);
        OrderedForms.addTo(TABLE);
        PartsForm.addTo(TABLE);
        TABLE.add(Tags.BLOB, Blob.class, ValueWriter::blob, ValueReader::blob);
        TABLE.add(Tags.OBJECTS, ObjectArrayForm::read);
        TABLE.add(Tags.ENUM, EnumForm::read);
        TABLE.add(Tags.RECORD, RecordForm::read);
        TABLE.add(Tags.BEAN, BeanForm::read);
        TABLE.add(Tags.FIELDS, FieldForm::read);
        TABLE.add(Tags.BACK_REFERENCE, ValueReader::backReference);
        TABLE.add(Tags.SINGLETON, SingletonForm::read);
        TABLE.add(Tags.CONSTANT, SingletonForm::readConstant);
        TABLE.add(Tags.CONVERTED, ConvertedForm::read);
        TABLE.add(
                Tags.PORTABLE,
                Portable.class,
                ValueWriter::function,
                in -> ApiAccess.INSTANCE.portableNamed(in.bytes()));
    }

    /** Less common classes of the JDK, none of them an enum, record or collection. Their forms are made on first use. */
    private static final class Rare {

        static final Table TABLE = new Table();

        static {
            TimeForms.addTo(TABLE);
            TextForms.addTo(TABLE);
            HolderForms.addTo(TABLE);
        }
    }

    /** Whole numbers are most of the values in records, so they are written without a lookup. */
    private static final Form LONGS = choose(Long.class);

    private static final Form INTEGERS = choose(Integer.class);

    private static final ClassValue<Form> FORMS = new ClassValue<>() {
        @Override
        protected Form computeValue(Class<?> type) {
            return TABLE.byClass.containsKey(type) || type.isArray() || !isConvertible(type)
                    ? choose(type)
                    : new ConvertedForm(type, () -> choose(type));
        }
    };

    private Forms() {}

    /** Writes tag and value; throws {@link Unencodable}. */
    static void write(ValueWriter out, @Nullable Object value) {
        switch (value) {
            case Long number -> LONGS.write(out, number);
            case Integer number -> INTEGERS.write(out, number);
            case null -> out.oneByte(Tags.NULL);
            default -> {
                out.requireNoInstance(value);
                FORMS.get(value.getClass()).chosenBy(out).write(out, value);
            }
        }
    }

    /** Refuses a member that was written if its copy would not fit its declared type. */
    static void requireFit(ValueWriter out, @Nullable Object value, @Nullable DeclaredType declared) {
        if (declared != null) {
            declared.require(value, out::restores);
        }
    }

    /** The classes of the JDK that have a form keep it. */
    private static boolean isConvertible(Class<?> type) {
        return Converters.mayConvert(type)
                && !(RefusedClasses.isJdk(type)
                        && (Rare.TABLE.byClass.containsKey(type)
                                || ZoneId.class.isAssignableFrom(type)
                                || Rare.TABLE.ofKind(type) != null));
    }

    /** How a class is named in an encoded value: the name, and for a record a number that changes with its components. */
    static byte[] describe(Class<?> type) {
        return describe(type, type.isRecord() ? RecordForm.of(type).shape() : 0);
    }

    private static byte[] describe(Class<?> type, int shape) {
        ValueWriter out = ValueWriter.keeping(Integer.MAX_VALUE);
        out.text(StableNames.of(type));
        out.fixedInt(shape);
        return out.toBytes();
    }

    static Form.@Nullable Reading reading(int tag) {
        Form.Reading common = TABLE.byTag[tag];
        return common != null ? common : Rare.TABLE.byTag[tag];
    }

    private static Form choose(Class<?> type) {
        Form exact = TABLE.byClass.get(type);
        if (exact != null) {
            return exact;
        }
        if (Enum.class.isAssignableFrom(type)) {
            return EnumForm.of(type);
        }
        if (type.isRecord()) {
            return RecordForm.form(type);
        }
        if (type.isArray()) {
            return ObjectArrayForm.of(type);
        }
        if (List.class.isAssignableFrom(type)) {
            return CollectionForms.withRules(type, CollectionForms.list());
        }
        if (Set.class.isAssignableFrom(type)) {
            return CollectionForms.withRules(type, CollectionForms.set(type));
        }
        if (Map.class.isAssignableFrom(type) && !IdentityHashMap.class.isAssignableFrom(type)) {
            return CollectionForms.withRules(type, CollectionForms.map(type));
        }
        Form rare = Rare.TABLE.byClass.get(type);
        if (rare != null) {
            return rare;
        }
        if (ZoneId.class.isAssignableFrom(type)) {
            return TimeForms.zoneRegion();
        }
        Form ofKind = Rare.TABLE.ofKind(type);
        if (ofKind != null) {
            return ofKind;
        }
        if (SingletonForm.isFor(type)) {
            return SingletonForm.of(type);
        }
        return RefusedClasses.reason(type)
                .<Form>map(reason -> (out, value) -> {
                    throw new Unencodable(reason);
                })
                .orElseGet(() -> CollectionForms.withRules(type, BeanForm.form(type)));
    }
}
