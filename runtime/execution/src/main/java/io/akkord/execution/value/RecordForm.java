package io.akkord.execution.value;

import io.akkord.api.Attributes;
import io.akkord.api.GraphStatus;
import io.akkord.api.internal.Added;
import io.akkord.api.internal.GraphFeature;
import io.akkord.core.graph.FormerFormats;
import io.akkord.execution.value.bean.RefusedClasses;
import io.akkord.execution.value.layout.Classless;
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
import java.util.List;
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

    /** The shape without any {@link Added} component, then those with one more each; the last is that of the whole record. */
    private final int[] shapes;

    /** The version of a graph that each added component requires. */
    private final int[] addedSince;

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
        int released = components.length;
        while (released > 0
                && members.isOfLibrary()
                && (declared[released - 1] == Optional.class || declared[released - 1] == Attributes.class)
                && components[released - 1].isAnnotationPresent(Added.class)) {
            released--;
        }
        this.addedSince = Arrays.stream(components, released, components.length)
                .mapToInt(RecordForm::requiredVersion)
                .toArray();
        this.shapes = new int[components.length - released + 1];
        for (int added = 0; added < shapes.length; added++) {
            shapes[added] = members.shapeOfFirst(released + added);
        }
    }

    private static int requiredVersion(RecordComponent added) {
        return Arrays.stream(added.getAnnotation(Added.class).requires())
                .mapToInt(GraphFeature::version)
                .max()
                .orElse(0);
    }

    static RecordForm of(Class<?> type) {
        return FORMS.get(type);
    }

    static Form form(Class<?> type) {
        RecordForm form = of(type);
        byte[][] described = new byte[form.shapes.length][];
        for (int added = 0; added < described.length; added++) {
            described[added] = Forms.describe(type, form.shapes[added]);
        }
        return (out, value) -> {
            int added = form.addedIn(value, out.graphVersion());
            out.enter(form.members);
            out.oneByte(Tags.RECORD);
            out.type(type, added == 0 ? type : described[added], described[added]);
            form.writeComponents(out, value, form.released() + added);
            out.leave(form.members);
        };
    }

    int releasedShape() {
        return shapes[0];
    }

    private int released() {
        return getters.length - shapes.length + 1;
    }

    /** How many of the added components have to be written. */
    private int addedIn(Object value, int graphVersion) {
        int added = shapes.length - 1;
        while (added > 0
                && (graphVersion < addedSince[added - 1]
                        || empty(released() + added - 1).equals(get(getters[released() + added - 1], value)))) {
            added--;
        }
        return added;
    }

    private Object empty(int component) {
        return declared[component] == Attributes.class ? Attributes.NONE : Optional.empty();
    }

    private void writeComponents(ValueWriter out, Object value, int count) {
        for (int i = 0; i < count; i++) {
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
        Class<?> type = in.find(stored);
        if (!type.isRecord()) {
            throw in.damaged(type.getName() + " is not a record here");
        }
        RecordForm form = of(type);
        for (int added = 0; added < form.shapes.length - 1; added++) {
            if (form.shapes[added] == stored.shape()) {
                Object value = form.construct(form.readComponents(in, form.released() + added));
                return value instanceof GraphStatus status ? FormerFormats.withAttributes(status) : value;
            }
        }
        Migration migration = in.migration(stored, form.members, stored.shape());
        return form.construct(
                migration == null
                        ? form.readComponents(in, form.declared.length)
                        : in.members(migration, place -> null));
    }

    private @Nullable Object[] readComponents(ValueReader in, int count) {
        @Nullable Object[] values = new Object[declared.length];
        for (int i = 0; i < values.length; i++) {
            values[i] = i >= count
                    ? empty(i)
                    : CollectionCoercion.fit(declared[i], DeclaredType.fit(narrow[i], in.member(members)), places, i);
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
