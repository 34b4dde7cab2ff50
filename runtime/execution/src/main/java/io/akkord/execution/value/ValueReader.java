package io.akkord.execution.value;

import io.akkord.api.Blob;
import io.akkord.execution.value.bytes.ByteReader;
import io.akkord.execution.value.convert.Converter;
import io.akkord.execution.value.convert.Converters;
import io.akkord.execution.value.layout.Classless;
import io.akkord.execution.value.layout.Layout;
import io.akkord.execution.value.layout.MemberFilter;
import io.akkord.execution.value.layout.Members;
import io.akkord.execution.value.layout.Migration;
import io.akkord.execution.value.layout.StoredType;
import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads the values that a {@link ValueWriter} wrote, and keeps what they say about their classes and their enclosing objects. Used by
 * one thread.
 */
final class ValueReader extends ByteReader {
    private static final int MAX_NAME = 1024;

    private final ClassFinder classes;
    private int depth;
    private @Nullable StoredType[] types = new StoredType[4];
    private int typeCount;
    private Map<Integer, Layout> layouts = Map.of();

    /** Above 0 while users' classes must be as they were. Libraries place and group objects by their bytes or their components. */
    private int exactDepth;

    private boolean isState;
    private boolean hasMigrated;

    /** The objects whose fields are being read, the outermost first. */
    private @Nullable List<Object> owners;

    private List<Runnable> afterFields = List.of();
    private int backReferences;
    private @Nullable Converters converters;

    /** Not null while objects are read without their classes. */
    private @Nullable MemberFilter classless;

    private boolean lacksLayouts;

    ValueReader(byte[] bytes, int from, int end, ClassFinder classes) {
        super(bytes, from, end);
        this.classes = classes;
    }

    ValueReader(InputStream stream, long length, Map<Long, Blob> leftOut, ClassFinder classes) {
        super(stream, length, leftOut);
        this.classes = classes;
    }

    ValueReader with(Converters all) {
        converters = all;
        return this;
    }

    /** See {@link Converters#named}. */
    Converter converter(Converter.Kind kind, String name) {
        return Objects.requireNonNull(converters).named(kind, name, classes);
    }

    /** Returns the innermost object whose fields are being read, or null. */
    @Nullable
    Object owner() {
        return owners == null || owners.isEmpty() ? null : owners.get(owners.size() - 1);
    }

    /** Returns whether two objects of one class have the same fields. */
    boolean haveSameFields(Object one, Object other) {
        try {
            return Arrays.equals(fieldsOf(one), fieldsOf(other));
        } catch (Unencodable incomparable) {
            return false;
        }
    }

    private byte[] fieldsOf(Object value) {
        ValueWriter out = ValueWriter.keeping(Integer.MAX_VALUE).with(converters);
        FieldForm.of(value.getClass()).write(out, value);
        return out.toBytes();
    }

    /** The next value with its tag. */
    @Nullable
    Object value() {
        if (++depth > ValueWriter.MAX_DEPTH + 1) {
            throw damaged("values are nested more than " + ValueWriter.MAX_DEPTH + " deep");
        }
        int tag = tagBehindLayouts();
        Form.Reading reading = tag < 0 ? null : Forms.reading(classless == null ? tag : unsorted(tag));
        if (reading == null) {
            throw damaged("no value has the tag " + tag);
        }
        Object value = reading.read(this);
        depth--;
        return value;
    }

    /** The next value, which must be of this class. */
    <T> T expect(Class<T> type) {
        return require(type, value());
    }

    /** The next value, which must be of this class or null. */
    <T> Optional<T> optional(Class<T> type) {
        Object value = value();
        return value == null ? Optional.empty() : Optional.of(require(type, value));
    }

    /** Returns a value that was read, which must be of this class. */
    <T> T require(Class<T> type, @Nullable Object value) {
        if (!type.isInstance(value)) {
            throw damaged("expected " + type.getTypeName() + " but found " + describe(value));
        }
        return type.cast(value);
    }

    private static String describe(@Nullable Object value) {
        return value == null ? "null" : value.getClass().getTypeName();
    }

    /** Adds the next value. A sorted collection refuses one that it cannot compare, and a queue refuses null. */
    void addTo(Collection<@Nullable Object> all) {
        Object element = value();
        try {
            all.add(element);
        } catch (ClassCastException | NullPointerException refusal) {
            throw refusedBy(all, describe(element), refusal);
        }
    }

    /** Adds the next key and its value, as {@link #addTo} does. */
    void putInto(Map<@Nullable Object, @Nullable Object> map) {
        Object key = value();
        Object value = value();
        try {
            map.put(key, value);
        } catch (ClassCastException | NullPointerException refusal) {
            throw refusedBy(map, "an entry of " + describe(key) + " and " + describe(value), refusal);
        }
    }

    private static UndecodableException refusedBy(Object collection, String content, RuntimeException refusal) {
        return new UndecodableException(
                "a " + collection.getClass().getSimpleName() + " cannot hold or compare " + content
                        + "; the value is damaged, or a class differs between nodes",
                refusal);
    }

    private int tagBehindLayouts() {
        int tag = oneByte();
        for (; tag == Tags.LAYOUT; tag = oneByte()) {
            byte[] stored = bytes();
            if (stored.length < Integer.BYTES) {
                throw damaged("a layout has only " + stored.length + " bytes");
            }
            Layout layout = Layout.decode(stored);
            layouts = layouts.isEmpty() ? new HashMap<>() : layouts;
            layouts.put(layout.key(), layout);
        }
        return tag;
    }

    /** The layouts in front of the value; nothing can be read afterwards. */
    Map<Integer, Layout> header() {
        tagBehindLayouts();
        return layouts;
    }

    /** Objects without their classes cannot be compared. */
    private static int unsorted(int tag) {
        return tag == Tags.SORTED_SET ? Tags.LINKED_SET : tag == Tags.SORTED_MAP ? Tags.LINKED_MAP : tag;
    }

    /** The next value, with {@link Classless} objects as far as it has layouts; with classes if the filter is null. */
    @Nullable
    Object value(@Nullable MemberFilter filter) {
        MemberFilter outer = classless;
        classless = filter;
        Object value = value();
        classless = outer;
        return value;
    }

    /** From now on it reads as {@link ValueCodec#decodeWithoutClasses} does. */
    ValueReader withoutClasses() {
        classless = MemberFilter.ALL;
        return this;
    }

    ValueReader withoutLayouts() {
        lacksLayouts = true;
        return withoutClasses();
    }

    boolean isClassless() {
        return classless != null;
    }

    /** The members of an object without its class; null if classes are wanted, or the value does not name the members. */
    @Nullable
    Classless classless(int tag, StoredType type) {
        MemberFilter filter = classless;
        Layout layout = filter == null ? null : layout(Layout.key(tag, type.name()));
        if (layout == null && lacksLayouts) {
            List<@Nullable Object> rest = new ArrayList<>();
            while (!atEnd()) {
                rest.add(value());
            }
            return new Classless(type.name(), rest);
        }
        if (filter == null || layout == null) {
            return null;
        }
        Map<String, @Nullable Object> members = new TreeMap<>();
        for (String name : layout.names()) {
            Object value = value();
            if (filter.keeps(layout, name, value)) {
                members.put(name, value);
            }
        }
        return new Classless(type.name(), members);
    }

    @Nullable
    Layout layout(int key) {
        return layouts.get(key);
    }

    /** From now on a class that has changed is a failure. */
    ValueReader exact() {
        exactDepth++;
        return this;
    }

    /** See {@link ValueCodec#decodeState}. */
    ValueReader forState() {
        isState = true;
        return this;
    }

    /** Whether an object may be read into a class that has changed; the caller does so. */
    boolean migrates() {
        hasMigrated |= exactDepth == 0;
        return exactDepth == 0;
    }

    /** How to read the members of an object; null if its class has not changed. */
    @Nullable
    Migration migration(StoredType type, Members present, int shape) {
        if (exactDepth > 0 && !present.isOfLibrary()) {
            if (shape != present.shape()) {
                throw present.changed();
            }
            return null;
        }
        Migration migration = type.migration(present, shape, layouts);
        hasMigrated |= migration != null;
        return migration;
    }

    /** The next value, which is a member of an object that has its class. */
    @Nullable
    Object member(Members of) {
        return of.isOfLibrary() ? libraryMember() : value(null);
    }

    /** The next value, which is a member of a library's object. */
    @Nullable
    Object libraryMember() {
        int exact = isState ? 0 : 1;
        exactDepth += exact;
        Object value = value(null);
        exactDepth -= exact;
        return value;
    }

    /** The members of an object whose class has changed, as {@link Migration#read} gives them. */
    @Nullable
    Object[] members(Members of, Migration migration, IntFunction<@Nullable Object> initial) {
        return migration.read(() -> member(of), () -> value(MemberFilter.ALL), initial);
    }

    /** Refuses a set or map that has become smaller because its keys differed only in members that are gone. */
    void requireDistinct(int stored, int present) {
        if (present != stored && (hasMigrated || classless != null)) {
            throw new UndecodableException("a set or map had " + stored + " keys, and only " + present
                    + " differ with the classes of this node; restore the members that distinguished them");
        }
    }

    /** The fields of this object follow, until {@link #endFields}. */
    void beginFields(Object owner) {
        owners = owners == null ? new ArrayList<>(4) : owners;
        owners.add(owner);
    }

    void endFields() {
        Objects.requireNonNull(owners).remove(owners.size() - 1);
        if (owners.isEmpty() && !afterFields.isEmpty()) {
            afterFields.forEach(Runnable::run);
            afterFields = List.of();
        }
    }

    /** Returns the enclosing object that a field refers to, or null for an object without its class. */
    @Nullable
    Object backReference() {
        long inside = unsigned();
        if (classless != null) {
            return null;
        }
        if (owners == null || inside < 0 || inside >= owners.size()) {
            throw damaged("a back reference has no enclosing object");
        }
        backReferences++;
        return owners.get(owners.size() - 1 - (int) inside);
    }

    /** Returns how many back references it has read. */
    int backReferences() {
        return backReferences;
    }

    /** Runs an action when all objects that a back reference can refer to have their fields. */
    void afterFields(Runnable action) {
        afterFields = afterFields.isEmpty() ? new ArrayList<>() : afterFields;
        afterFields.add(action);
    }

    /** Refuses a set or map whose keys seemed equal while the objects that they refer back to were incomplete. */
    void requireComplete(int stored, int present) {
        if (present != stored) {
            throw new UndecodableException("a set or map had " + stored + " keys, and only " + present
                    + " differ without their back references; do not use these in equals");
        }
    }

    /** The next value, which was written {@linkplain ValueWriter#apart apart}. */
    @Nullable
    Object apart() {
        @Nullable StoredType[] outer = types;
        int outerCount = typeCount;
        types = new StoredType[4];
        typeCount = 0;
        Object value = value();
        types = outer;
        typeCount = outerCount;
        return value;
    }

    /** The class of a name that was read; it must be allowed as a value. */
    Class<?> find(StoredType type) {
        return type.type(classes);
    }

    /** The name of a class, which is not looked for yet. */
    StoredType type() {
        long place = unsigned();
        if (place == 0) {
            return newType();
        }
        StoredType known = place < 0 || place > typeCount ? null : types[(int) place - 1];
        if (known == null) {
            throw damaged("there is no class number " + place);
        }
        return known;
    }

    private StoredType newType() {
        int length = length(1);
        if (length > MAX_NAME) {
            throw damaged("a class name has " + length + " bytes");
        }
        StoredType type = new StoredType(text(length), fixedInt());
        if (typeCount < ValueWriter.MAX_TYPES) {
            if (typeCount == types.length) {
                types = Arrays.copyOf(types, typeCount * 2);
            }
            types[typeCount++] = type;
        }
        return type;
    }
}
