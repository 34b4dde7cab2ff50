package io.akkord.execution.value;

import io.akkord.api.Portable;
import io.akkord.api.internal.ApiAccess;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.execution.value.bytes.ByteSink;
import io.akkord.execution.value.bytes.ByteWriter;
import io.akkord.execution.value.convert.Converter;
import io.akkord.execution.value.convert.Converters;
import io.akkord.execution.value.layout.Layout;
import io.akkord.execution.value.layout.Members;
import io.akkord.execution.value.type.Notices;
import io.akkord.execution.value.type.Supertypes;
import io.akkord.execution.value.type.Unencodable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes one value by the conventions of a graph, and keeps what it has said about the value's classes and their enclosing
 * objects. Used by one thread.
 */
final class ValueWriter extends ByteWriter {
    /** Where the {@link Layout}s of a value's classes are written. */
    enum Layouts {
        NOWHERE,
        /** Before the first object of each class, so that the bytes can be handed on as they are made. */
        AT_FIRST_USE,
        /** As a {@link LayoutHeader}; only for bytes that are kept. */
        IN_FRONT
    }

    static final int MAX_DEPTH = 500;
    static final int MAX_TYPES = 64;

    private int depth;
    private Layouts layouts = Layouts.NOWHERE;
    private @Nullable String release;
    private boolean isExact = true;
    private boolean isStrict;
    private @Nullable Converters converters;

    /** The objects whose fields are being written, the outermost first. */
    private @Nullable List<Object> owners;

    private @Nullable List<Layout> described;
    private int libraryDepth;

    private @Nullable Set<Class<?>> stateClasses;
    private @Nullable List<Object> types;
    private ValueCodec.@Nullable FunctionNames naming;
    private ProgramInstances refused = NamedInstances.NONE;

    private ValueWriter(int limit) {
        super(limit);
    }

    private ValueWriter(ByteSink drain) {
        super(drain);
    }

    /** Keeps at most {@code limit} bytes. */
    static ValueWriter keeping(int limit) {
        return new ValueWriter(limit);
    }

    /** Hands the bytes on in pieces of at most 128 KiB; {@link #finish} hands on the last. */
    static ValueWriter draining(ByteSink drain) {
        return new ValueWriter(drain);
    }

    ValueWriter following(Conventions conventions) {
        release = conventions.storedBy().orElse(null);
        return this;
    }

    ValueWriter exact(boolean is) {
        isExact = is;
        return this;
    }

    ValueWriter with(@Nullable Converters all) {
        converters = all;
        return this;
    }

    /** Makes it refuse what a lenient writer would change, instead of warning. */
    ValueWriter strict() {
        isStrict = true;
        return this;
    }

    boolean isStrict() {
        return isStrict;
    }

    /** Whether it writes converted values, constants, the rules of collections and back references. */
    boolean isExact() {
        return isExact;
    }

    @Nullable
    Converter converter(Class<?> type) {
        return converters == null ? null : converters.of(type);
    }

    /** Whether a converter restores a collection as a class that a declared type can hold. */
    boolean restores(Class<?> declared, Object value) {
        Converter converter = isExact ? converter(value.getClass()) : null;
        return converter != null
                && Supertypes.from(value.getClass())
                        .anyMatch(type -> type.getName().equals(converter.name()) && declared.isAssignableFrom(type));
    }

    /** Refuses a value whose copy would differ. A lenient writer only warns. */
    void inexact(Class<?> type, String reason) {
        if (isExact || isStrict) {
            throw new Unencodable(type.getName() + " cannot be encoded, because " + reason);
        }
        Notices.once(
                type,
                "stored by its fields",
                () -> "A " + type.getName() + " is stored by its fields and may arrive changed, because " + reason
                        + ". New graphs reproduce or refuse it.");
    }

    /** Returns the innermost object whose fields are being written, or null. */
    @Nullable
    Object owner() {
        return owners == null || owners.isEmpty() ? null : owners.get(owners.size() - 1);
    }

    /** Returns a new writer for a part of this value, whose bytes are only compared. */
    ValueWriter forComparison() {
        ValueWriter part = keeping(Integer.MAX_VALUE);
        part.isExact = isExact;
        part.release = release;
        part.converters = converters;
        part.owners = owners == null || owners.isEmpty() ? null : new ArrayList<>(owners);
        return part;
    }

    /** Like {@link #forComparison}, for a key that is written here afterwards. A cycle through keys thus meets the limit of the depth. */
    ValueWriter forKey() {
        ValueWriter key = forComparison();
        key.depth = depth;
        return key;
    }

    /** The fields of this object follow, until {@link #endFields}. */
    void beginFields(Object owner) {
        owners = owners == null ? new ArrayList<>(4) : owners;
        owners.add(owner);
    }

    void endFields() {
        Objects.requireNonNull(owners).remove(owners.size() - 1);
    }

    /** Writes a reference if the fields of this very object are being written, and returns whether they are. */
    @SuppressWarnings("ReferenceEquality") // An equal object is not the enclosing one.
    boolean backReference(@Nullable Object value) {
        List<Object> open = isExact && owners != null ? owners : List.of();
        for (int inside = 0; inside < open.size(); inside++) {
            if (open.get(open.size() - 1 - inside) == value) {
                oneByte(Tags.BACK_REFERENCE);
                unsigned(inside);
                return true;
            }
        }
        return false;
    }

    /** Returns the earlier release whose records it writes, or null. */
    @Nullable
    String release() {
        return release;
    }

    ValueWriter with(Layouts place) {
        layouts = place;
        return this;
    }

    /** See {@link ValueCodec#encodeState}. */
    ValueWriter forState(Set<Class<?>> classes) {
        stateClasses = classes;
        return with(Layouts.AT_FIRST_USE);
    }

    @Override
    public byte[] toBytes() {
        byte[] value = super.toBytes();
        if (layouts != Layouts.IN_FRONT || described == null) {
            return value;
        }
        ValueWriter whole = keeping(Integer.MAX_VALUE);
        described.forEach(whole::writeLayout);
        whole.raw(value);
        return whole.toBytes();
    }

    /** Writes a value into a new writer, so that it can be read without what stands before it here. */
    ValueWriter apart(@Nullable Object value, ValueWriter own) {
        own.layouts = layouts == Layouts.AT_FIRST_USE ? layouts : Layouts.NOWHERE;
        own.libraryDepth = libraryDepth;
        own.isExact = isExact;
        own.release = release;
        own.converters = converters;
        own.isStrict = isStrict;
        own.depth = depth;
        own.refused = refused;
        own.naming = naming;
        Forms.write(own, value);
        own.finish();
        own.requireWithinLimit();
        return own;
    }

    void enter() {
        if (++depth > MAX_DEPTH) {
            throw new Unencodable(
                    "values are nested more than " + MAX_DEPTH
                            + " deep, or contain themselves; pass a flatter value, or annotate a field that refers to its owner with @JsonBackReference");
        }
    }

    void leave() {
        depth--;
    }

    void nameFunctionsBy(ValueCodec.@Nullable FunctionNames names) {
        naming = names;
    }

    void refuse(ProgramInstances instances) {
        refused = instances;
    }

    @SuppressWarnings("ReferenceEquality")
    void requireNoInstance(Object value) {
        String name = refused == NamedInstances.NONE ? null : refused.nameOf(value);
        if (name != null) {
            throw new Unencodable("it is the bean or instance \"" + name + "\", and a task would work on a copy of it;"
                    + " make its method the operation, as in Task.call(bean::method, ...), or use it in a lambda");
        }
    }

    void function(Portable<?> function) {
        byte[] name = ApiAccess.INSTANCE.nameOf(function, unnamed -> {
            if (naming == null) {
                throw new Unencodable("a function can be encoded only when a graph is submitted; pass it as a literal");
            }
            return naming.of(unnamed, ApiAccess.INSTANCE.snapshot(function), ApiAccess.INSTANCE.isImpure(function));
        });
        unsigned(name.length);
        raw(name);
    }

    /** A class: its name and shape the first time, afterwards its place among the first 64 classes of the value. */
    void type(Class<?> type, byte[] described) {
        if (isNew(type)) {
            if (stateClasses != null) {
                stateClasses.add(type);
            }
            if (naming != null) {
                naming.note(type);
            }
            raw(described);
        }
    }

    /** Like a class, for a name with the kind of its converter or with a stored shape. */
    void type(String name, int kind) {
        if (isNew(Map.entry(name, kind))) {
            text(name);
            fixedInt(kind);
        }
    }

    /** Writes the place of a known class, or the mark that a description follows. */
    private boolean isNew(Object identity) {
        List<Object> known = types;
        if (known == null) {
            known = types = new ArrayList<>(4);
        }
        int place = known.indexOf(identity);
        if (place >= 0) {
            unsigned(place + 1L);
            return false;
        }
        if (known.size() < MAX_TYPES) {
            known.add(identity);
        }
        unsigned(0);
        return true;
    }

    /** Begins a record or an object of fields, before its tag. */
    void enter(Members members) {
        if (!members.isOfLibrary()) {
            enter();
            describe(members.layout());
            return;
        }
        // A state has a value for each key, which the names would outweigh.
        if (release == null && stateClasses == null) {
            add(members.layout());
        }
        enterLibrary();
    }

    void leave(Members members) {
        if (members.isOfLibrary()) {
            leaveLibrary();
        } else {
            leave();
        }
    }

    void enterLibrary() {
        enter();
        libraryDepth++;
    }

    void leaveLibrary() {
        leave();
        libraryDepth--;
    }

    /** Names the members of a user's class before the tag of an object, unless that is inside a library's object. */
    void describe(Layout layout) {
        if (libraryDepth == 0 || stateClasses != null) {
            add(layout);
        }
    }

    /** Writes a layout unless the value has it already. */
    private void add(Layout layout) {
        if (layouts == Layouts.NOWHERE) {
            return;
        }
        List<Layout> known = described;
        if (known == null) {
            known = described = new ArrayList<>(4);
        }
        for (int i = 0; i < known.size(); i++) {
            if (known.get(i).key() == layout.key()) {
                return;
            }
        }
        known.add(layout);
        if (layouts == Layouts.AT_FIRST_USE) {
            writeLayout(layout);
        }
    }

    private void writeLayout(Layout layout) {
        byte[] encoded = layout.encode();
        oneByte(Tags.LAYOUT);
        unsigned(encoded.length);
        raw(encoded);
    }
}
