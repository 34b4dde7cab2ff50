package io.akkord.execution.value;

import io.akkord.api.internal.OldData;
import io.akkord.execution.naming.StableNames;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.Layout;
import io.akkord.execution.value.layout.Members;
import io.akkord.execution.value.layout.Migration;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.type.CollectionCoercion;
import io.akkord.execution.value.type.DeclaredType;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Records, component by component in their declared order, each with its own tag: so nested arrays stay raw, nested
 * records keep their class, and components of a generic or an interface type come back as what they were. Components
 * are read from the fields and given to the canonical constructor.
 */
final class RecordForm {

    private static final ClassValue<RecordForm> FORMS = new ClassValue<>() {
        @Override
        protected RecordForm computeValue(Class<?> type) {
            return new RecordForm(type);
        }
    };

    private final Class<?> type;
    private final String[] names;
    private final Class<?>[] declared;
    private final @Nullable DeclaredType[] narrow;
    private final MethodHandle[] getters;
    private final MethodHandle constructor;
    private final Members members;

    private final IntFunction<String> places = this::describe;

    private RecordForm(Class<?> type) {
        this.type = type;
        RecordComponent[] components = type.getRecordComponents();
        this.names = Arrays.stream(components).map(RecordComponent::getName).toArray(String[]::new);
        this.declared = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        this.narrow = Arrays.stream(components)
                .map(RecordComponent::getGenericType)
                .map(DeclaredType::of)
                .toArray(DeclaredType[]::new);
        this.getters = new MethodHandle[components.length];
        List<Field> fields = new ArrayList<>();
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            for (int i = 0; i < components.length; i++) {
                fields.add(type.getDeclaredField(names[i]));
                getters[i] = lookup.findGetter(type, names[i], declared[i])
                        .asType(MethodType.methodType(Object.class, Object.class));
            }
            this.constructor = lookup.findConstructor(type, MethodType.methodType(void.class, declared))
                    .asFixedArity()
                    .asType(MethodType.genericMethodType(components.length))
                    .asSpreader(Object[].class, components.length);
        } catch (ReflectiveOperationException e) {
            throw new Unencodable(RefusedClasses.closed(type));
        }
        this.members = new Members(Tags.RECORD, type, fields);
    }

    static RecordForm of(Class<?> type) {
        return FORMS.get(type);
    }

    static Form form(Class<?> type) {
        if (type == OldValues.StoredRecord.class) {
            return (out, value) -> writeStored(out, (OldValues.StoredRecord) value);
        }
        RecordForm form = of(type);
        byte[] described = Forms.describe(type);
        return (out, value) -> {
            OldValues.StoredRecord stored = form.members.isOfLibrary() ? form.asStored(out, value) : null;
            if (stored != null) {
                writeStored(out, stored);
                return;
            }
            out.enter(form.members);
            out.oneByte(Tags.RECORD);
            out.type(type, described);
            form.writeComponents(out, value);
            out.leave(form.members);
        };
    }

    int shape() {
        return members.shape();
    }

    private OldValues.@Nullable StoredRecord asStored(ValueWriter out, Object value) {
        String release = out.release();
        return release == null
                ? null
                : OldData.require(OldValues.class, "the graph")
                        .asStoredBy(release, StableNames.of(type), shape(), () -> byName(value))
                        .orElse(null);
    }

    private Map<String, @Nullable Object> byName(Object value) {
        Map<String, @Nullable Object> all = new LinkedHashMap<>();
        for (int i = 0; i < names.length; i++) {
            all.put(names[i], get(getters[i], value));
        }
        return all;
    }

    private static void writeStored(ValueWriter out, OldValues.StoredRecord stored) {
        out.enterLibrary();
        out.oneByte(Tags.RECORD);
        out.type(stored.className(), stored.shape());
        stored.components().forEach(component -> Forms.write(out, component));
        out.leaveLibrary();
    }

    private void writeComponents(ValueWriter out, Object value) {
        for (int i = 0; i < getters.length; i++) {
            try {
                Object component = get(getters[i], value);
                Forms.write(out, component);
                Forms.requireFit(out, component, narrow[i]);
            } catch (Unencodable refused) {
                throw refused.below("." + names[i]);
            }
        }
    }

    /** Whether all components of a record are as asked for. */
    boolean allComponents(Object value, Predicate<@Nullable Object> test) {
        for (MethodHandle getter : getters) {
            if (!test.test(get(getter, value))) {
                return false;
            }
        }
        return true;
    }

    private static @Nullable Object get(MethodHandle getter, Object value) {
        try {
            return (Object) getter.invokeExact(value);
        } catch (Throwable e) {
            throw new AssertionError("a field of a record cannot be read", e);
        }
    }

    static Object read(ValueReader in) {
        StoredType stored = in.type();
        Classless classless = in.classless(Tags.RECORD, stored);
        if (classless != null) {
            return classless;
        }
        Class<?> type;
        try {
            type = in.find(stored);
        } catch (UndecodableException missing) {
            return readOld(in, stored).orElseThrow(() -> missing);
        }
        RecordForm form = type.isRecord() ? of(type) : null;
        if (form == null || (form.members.isOfLibrary() && form.shape() != stored.shape())) {
            Object old = readOld(in, stored).orElse(null);
            if (old != null) {
                return old;
            }
        }
        if (form == null) {
            throw in.damaged(type.getName() + " is not a record here");
        }
        Migration migration = in.migration(stored, form.members, stored.shape());
        return form.construct(
                migration == null ? form.readComponents(in) : in.members(form.members, migration, place -> null));
    }

    private static Optional<Object> readOld(ValueReader in, StoredType stored) {
        return in.layout(Layout.key(Tags.RECORD, stored.name())) != null
                ? Optional.empty()
                : OldData.find(OldValues.class)
                        .flatMap(old -> old.read(
                                stored.name(),
                                stored.shape(),
                                in::libraryMember,
                                (name, given) ->
                                        of(in.find(new StoredType(name, 0))).construct(given)));
    }

    private Object construct(Map<String, @Nullable Object> given) {
        Iterator<@Nullable Object> values = given.values().iterator();
        return construct(
                members.migrationFrom(List.copyOf(given.keySet())).read(values::next, values::next, place -> null));
    }

    private @Nullable Object[] readComponents(ValueReader in) {
        @Nullable Object[] values = new Object[declared.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = CollectionCoercion.fit(declared[i], DeclaredType.fit(narrow[i], in.member(members)), places, i);
        }
        return values;
    }

    private Object construct(@Nullable Object[] values) {
        try {
            return (Object) constructor.invokeExact(values);
        } catch (VirtualMachineError e) {
            throw e;
        } catch (Throwable e) {
            throw new UndecodableException("record " + type.getName() + " rejected its components: " + e, e);
        }
    }

    /** Where a component stands, for messages. */
    private String describe(int component) {
        return "component " + names[component] + " of record " + type.getName();
    }
}
