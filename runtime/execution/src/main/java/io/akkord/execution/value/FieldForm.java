package io.akkord.execution.value;

import io.akkord.execution.value.bean.BeanTypes;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.Members;
import io.akkord.execution.value.layout.Migration;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.rules.CollectionRules;
import io.akkord.execution.value.state.HiddenState;
import io.akkord.execution.value.type.CollectionCoercion;
import io.akkord.execution.value.type.DeclaredType;
import io.akkord.execution.value.type.Instances;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.InaccessibleObjectException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * An ordinary class field by field, those of its superclasses first, each with its own tag: so all that was in an object is
 * in its copy, whatever its fields are declared as. Fields that are transient, or that Jackson is told to ignore, are not of
 * its state.
 */
final class FieldForm {

    private static final ClassValue<FieldForm> FORMS = new ClassValue<>() {
        @Override
        protected FieldForm computeValue(Class<?> type) {
            return new FieldForm(type);
        }
    };

    private static final MethodType GETTER = MethodType.methodType(Object.class, Object.class);
    private static final MethodType SETTER = MethodType.methodType(void.class, Object.class, Object.class);

    private final Class<?> type;
    private final byte[] described;
    private final List<Field> fields;
    private final MethodHandle[] getters;
    private final MethodHandle[] setters;
    private final boolean[] refersBack;
    private final Instances instances;
    /** Of lists that are declared with a scalar type, that type. */
    private final @Nullable Class<?>[] elements;

    private final @Nullable DeclaredType[] narrow;
    private final HiddenState hidden;
    private final Members members;
    private final IntFunction<String> places = this::describe;

    private FieldForm(Class<?> type) {
        this.type = type;
        this.described = Forms.describe(type);
        this.fields = fields(type);
        this.getters = new MethodHandle[fields.size()];
        this.setters = new MethodHandle[fields.size()];
        this.refersBack = new boolean[fields.size()];
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        try {
            for (int i = 0; i < getters.length; i++) {
                fields.get(i).setAccessible(true);
                refersBack[i] = BeanTypes.isBackReference(fields.get(i));
                getters[i] = lookup.unreflectGetter(fields.get(i)).asType(GETTER);
                setters[i] = lookup.unreflectSetter(fields.get(i)).asType(SETTER);
            }
        } catch (IllegalAccessException | InaccessibleObjectException e) {
            throw new Unencodable(RefusedClasses.closed(type));
        }
        this.elements = fields.stream().map(BeanTypes::plainElement).toArray(Class<?>[]::new);
        this.narrow =
                fields.stream().map(Field::getGenericType).map(DeclaredType::of).toArray(DeclaredType[]::new);
        this.hidden = HiddenState.of(type);
        this.instances = Instances.of(type);
        this.members = new Members(Tags.FIELDS, type, fields);
    }

    static FieldForm of(Class<?> type) {
        return FORMS.get(type);
    }

    private static List<Field> fields(Class<?> type) {
        List<Field> all = new ArrayList<>();
        for (Class<?> each = type; each != null && each != Object.class; each = each.getSuperclass()) {
            if (RefusedClasses.isJdk(each)) {
                throw new Unencodable(type.getName() + " cannot be encoded, because it extends " + each.getName()
                        + "; pass a record of the values that the operation needs, or register a TypeCodec for it");
            }
            List<Field> own = Arrays.stream(each.getDeclaredFields())
                    .filter(BeanTypes::isState)
                    .sorted(Comparator.comparing(Field::getName))
                    .toList();
            all.addAll(0, own);
        }
        if (all.isEmpty()) {
            throw new Unencodable(
                    type.getName()
                            + " cannot be encoded; it has no fields: make it an enum or a record, or register a TypeCodec for it");
        }
        return all;
    }

    void write(ValueWriter out, Object value) {
        String lost = hidden.lostByFields(value);
        if (lost != null) {
            out.inexact(
                    type,
                    "it needs its transient field " + lost + ", which its copy would lack; register a TypeCodec"
                            + " for it, or annotate the field with @JsonIgnore if the copy does not need it");
        }
        hidden.warnOfOmitted(value);
        out.enter(members);
        out.oneByte(Tags.FIELDS);
        out.type(type, described);
        out.fixedInt(members.shape());
        out.beginFields(value);
        for (int i = 0; i < getters.length; i++) {
            try {
                Object member = get(i, value);
                if (!refersBack[i] || !out.backReference(member)) {
                    Forms.write(out, member);
                    Forms.requireFit(out, member, narrow[i]);
                }
            } catch (Unencodable refused) {
                throw refused.below("." + fields.get(i).getName());
            }
        }
        out.endFields();
        out.leave(members);
    }

    /** Whether a field is declared to refer to an object that contains its own. */
    boolean refersBack(int field) {
        return refersBack[field];
    }

    /** Of all objects of the class; in the order of their writing. */
    int count() {
        return getters.length;
    }

    @Nullable
    Object get(int field, Object value) {
        try {
            return (Object) getters[field].invokeExact(value);
        } catch (Throwable e) {
            throw new AssertionError("a field cannot be read: " + describe(field), e);
        }
    }

    /** Whether the lists of an object have no rules, and hold what they are declared with, which Java does not see to. */
    boolean hasDeclaredElements(Object value) {
        for (int i = 0; i < elements.length; i++) {
            Class<?> element = elements[i];
            if (element != null && get(i, value) instanceof List<?> list) {
                if (!CollectionRules.isPlain(list.getClass())) {
                    return false;
                }
                for (Object each : list) {
                    if (each != null && each.getClass() != element) {
                        return false;
                    }
                }
            }
        }
        return true;
    }

    static Object read(ValueReader in) {
        StoredType stored = in.type();
        int shape = in.fixedInt();
        Classless classless = in.classless(Tags.FIELDS, stored);
        if (classless != null) {
            return classless;
        }
        Class<?> type = in.find(stored);
        if (!BeanForm.isOfFields(type)) {
            throw in.damaged(type.getName() + " cannot be decoded from fields on this node");
        }
        FieldForm form = of(type);
        Migration migration = in.migration(stored, form.members, shape);
        Object made = form.instances.next();
        int backReferences = in.backReferences();
        in.beginFields(made);
        if (migration == null) {
            form.readFields(in, made);
        } else {
            form.migrate(migration, in.members(form.members, migration, field -> form.get(field, made)), made);
        }
        in.endFields();
        return in.backReferences() == backReferences ? SingletonForm.resolved(in, made) : made;
    }

    private void readFields(ValueReader in, Object made) {
        for (int i = 0; i < setters.length; i++) {
            Object member = DeclaredType.fit(narrow[i], in.member(members));
            set(i, made, CollectionCoercion.fit(fields.get(i).getType(), member, places, i));
        }
    }

    /** A new field keeps what the constructor has given it. */
    private void migrate(Migration migration, @Nullable Object[] values, Object made) {
        for (int i = 0; i < setters.length; i++) {
            if (!migration.isGained(i) || get(i, made) == null) {
                set(i, made, values[i]);
            }
        }
    }

    private void set(int field, Object made, @Nullable Object value) {
        try {
            setters[field].invokeExact(made, value);
        } catch (Throwable e) {
            throw new UndecodableException(describe(field) + " cannot be set: " + e, e);
        }
    }

    private String describe(int field) {
        return "field " + fields.get(field).getName() + " of class " + type.getName();
    }
}
