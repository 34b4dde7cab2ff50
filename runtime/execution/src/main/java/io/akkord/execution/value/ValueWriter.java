package io.akkord.execution.value;

import io.akkord.api.Blob;
import io.akkord.api.Operation;
import io.akkord.api.Portable;
import io.akkord.api.internal.ClusterFeature;
import io.akkord.core.graph.ClusterVersion;
import io.akkord.execution.instance.NamedInstances;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.execution.value.convert.Converter;
import io.akkord.execution.value.convert.Converters;
import io.akkord.execution.value.layout.Layout;
import io.akkord.execution.value.layout.Members;
import io.akkord.execution.value.type.Notices;
import io.akkord.execution.value.type.Supertypes;
import io.akkord.execution.value.type.Unencodable;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Appends primitive pieces of an encoded value. Either the bytes are kept, up to a limit above which {@link TooLarge}
 * ends the encoding, or they are drained in pieces and never held together. Used by one thread.
 */
final class ValueWriter implements ByteSink {
    /** Copies {@code count} elements from {@code from} into the buffer. */
    interface Piece {
        void copy(ByteBuffer to, int from, int count);
    }

    /** The value has more bytes than the limit; thrown without a stack trace. */
    static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private TooLarge() {
            super("more bytes than the limit", null, false, false);
        }
    }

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
    private static final int MAX_ARRAY = Integer.MAX_VALUE - 8;
    private static final int SLACK = 64;
    private static final int LONGEST_TEXT_IN_PLACE = 48;
    private static final int DRAINED_PIECE = 64 * 1024;
    /** Few enough to be still in the processor's cache when the drain comes to them a second time. */
    private static final int PIECE_IN_PLACE = 128 * 1024;

    private int limit;
    private final @Nullable ByteSink drain;
    private byte[] bytes;
    private int size;
    private int depth;
    private Layouts layouts = Layouts.NOWHERE;
    private int clusterVersion = ClusterVersion.NEWEST;
    private boolean keepsRules = true;
    private boolean converts = true;
    private boolean isStrict;
    private @Nullable Converters converters;

    /** The objects whose fields are being written, the outermost first. */
    private @Nullable List<Object> owners;

    private @Nullable List<Layout> described;
    private int libraryDepth;

    private @Nullable Set<Class<?>> stateClasses;
    private @Nullable List<Object> types;
    private @Nullable List<Outline.Gap> gaps;
    private @Nullable Function<Operation, byte[]> naming;
    private ProgramInstances refused = NamedInstances.NONE;

    private ValueWriter(int capacity, int limit, @Nullable ByteSink drain) {
        this.bytes = new byte[capacity];
        this.limit = limit;
        this.drain = drain;
    }

    /** Keeps at most {@code limit} bytes. */
    static ValueWriter keeping(int limit) {
        return new ValueWriter(64, Math.min(limit, MAX_ARRAY - SLACK), null);
    }

    /** Hands the bytes on in pieces of at most 128 KiB; {@link #finish} hands on the last. */
    static ValueWriter draining(ByteSink drain) {
        return new ValueWriter(64, DRAINED_PIECE, drain);
    }

    ValueWriter forCluster(int version) {
        clusterVersion = version;
        keepsRules = ClusterFeature.REPLAYABLE_COLLECTIONS.isIn(version);
        converts = ClusterFeature.TYPE_CODECS.isIn(version);
        return this;
    }

    ValueWriter with(@Nullable Converters all) {
        converters = all;
        return this;
    }

    /** Makes it refuse what an older format would change, instead of warning. */
    ValueWriter strict() {
        isStrict = true;
        return this;
    }

    boolean isStrict() {
        return isStrict;
    }

    /** Whether it writes converted values and constants, which the releases cannot read. */
    boolean converts() {
        return converts;
    }

    @Nullable
    Converter converter(Class<?> type) {
        return converters == null ? null : converters.of(type);
    }

    /** Whether a converter restores a collection as a class that a declared type can hold. */
    boolean restores(Class<?> declared, Object value) {
        Converter converter = converts ? converter(value.getClass()) : null;
        return converter != null
                && Supertypes.from(value.getClass())
                        .anyMatch(type -> type.getName().equals(converter.name()) && declared.isAssignableFrom(type));
    }

    /** Refuses a value whose copy would differ. An older graph only gets a warning, because it may have recorded such a value. */
    void inexact(Class<?> type, String reason) {
        if (converts || isStrict) {
            throw new Unencodable(type.getName() + " cannot be encoded, because " + reason);
        }
        Notices.once(
                type,
                "A " + type.getName() + " is stored by its fields and may arrive changed, because " + reason
                        + ". Graphs that are submitted at cluster version 4 or later reproduce or refuse it.");
    }

    /** Returns the innermost object whose fields are being written, or null. */
    @Nullable
    Object owner() {
        return owners == null || owners.isEmpty() ? null : owners.get(owners.size() - 1);
    }

    /** Whether it writes the rules of collections and back references, which the releases cannot read. */
    boolean keepsRules() {
        return keepsRules;
    }

    /** Returns a new writer for a part of this value, whose bytes are only compared. */
    ValueWriter forComparison() {
        ValueWriter part = keeping(Integer.MAX_VALUE);
        part.keepsRules = keepsRules;
        part.converts = converts;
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
        List<Object> open = keepsRules && owners != null ? owners : List.of();
        for (int inside = 0; inside < open.size(); inside++) {
            if (open.get(open.size() - 1 - inside) == value) {
                oneByte(Tags.BACK_REFERENCE);
                unsigned(inside);
                return true;
            }
        }
        return false;
    }

    int clusterVersion() {
        return clusterVersion;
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

    byte[] toBytes() {
        byte[] value = gaps == null ? kept() : toOutline().toBytes();
        if (layouts != Layouts.IN_FRONT || described == null) {
            return value;
        }
        ValueWriter whole = keeping(Integer.MAX_VALUE);
        described.forEach(whole::writeLayout);
        whole.raw(value);
        return whole.toBytes();
    }

    Outline toOutline() {
        return new Outline(kept(), gaps == null ? List.of() : gaps);
    }

    private byte[] kept() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    void finish() {
        flush();
    }

    private void flush() {
        if (drain != null && size > 0) {
            drain.take(bytes, 0, size);
            size = 0;
        }
    }

    /** Makes room for {@code more} bytes, at most 64. */
    private void reserve(int more) {
        if (more > bytes.length - size) {
            if (drain != null && bytes.length >= DRAINED_PIECE) {
                flush();
            } else {
                grow((long) size + more);
            }
        }
    }

    /** Says that {@code more} bytes follow, so that the end is known early and the buffer grows once. */
    private void expect(long more) {
        if (size + more > bytes.length && (drain == null || bytes.length < DRAINED_PIECE)) {
            grow(drain == null ? size + more : Math.min(size + more, DRAINED_PIECE));
        }
    }

    /** What is reserved may be a little more than what is written, so this is lenient and {@link #overLimit} exact. */
    private void grow(long needed) {
        long most = (long) limit + SLACK;
        if (needed > most) {
            throw new TooLarge();
        }
        bytes = Arrays.copyOf(bytes, (int) Math.max(needed, Math.min(2L * bytes.length, most)));
    }

    /** Whether more bytes were written than the limit allows. */
    boolean overLimit() {
        return size > limit;
    }

    /** Whether it hands its bytes on, and so has no limit. */
    boolean isDraining() {
        return drain != null;
    }

    /** The bytes that a writer which keeps them may still take. */
    int room() {
        return limit - size;
    }

    /** Writes a value into a new writer, so that it can be read without what stands before it here. */
    ValueWriter apart(@Nullable Object value, ValueWriter own) {
        own.layouts = layouts == Layouts.AT_FIRST_USE && libraryDepth == 0 ? layouts : Layouts.NOWHERE;
        own.forCluster(clusterVersion);
        own.converters = converters;
        own.isStrict = isStrict;
        own.depth = depth;
        own.refused = refused;
        Forms.write(own, value);
        own.finish();
        if (own.overLimit()) {
            throw new TooLarge();
        }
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

    void oneByte(int value) {
        reserve(1);
        bytes[size++] = (byte) value;
    }

    void unsigned(long value) {
        reserve(10);
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    void signed(long value) {
        unsigned((value << 1) ^ (value >> 63));
    }

    /** Says early that so many values follow, each of at least one byte. */
    void expectValues(int count) {
        expect(count);
    }

    /** The number of values that follow. */
    void count(int value) {
        expect(value);
        unsigned(value);
    }

    void fixedInt(int value) {
        reserve(4);
        for (int shift = 0; shift < 32; shift += 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    void fixedLong(long value) {
        reserve(8);
        for (int shift = 0; shift < 64; shift += 8) {
            bytes[size++] = (byte) (value >>> shift);
        }
    }

    /** Bytes without their length. */
    void raw(byte[] values) {
        take(values, 0, values.length);
    }

    @Override
    public void take(byte[] values, int start, int length) {
        if (length <= bytes.length - size) {
            System.arraycopy(values, start, bytes, size, length);
            size += length;
            return;
        }
        if (drain == null || length < DRAINED_PIECE) {
            elements(length, 1, (to, from, count) -> to.put(values, start + from, count));
            return;
        }
        flush();
        for (long from = 0; from < length; from += PIECE_IN_PLACE) {
            drain.take(values, start + (int) from, (int) Math.min(PIECE_IN_PLACE, length - from));
        }
    }

    /** Length and bytes. */
    void blob(Blob blob) {
        unsigned(blob.size());
        take(blob);
    }

    /** A large one is not read here; it counts against the limit all the same. */
    @Override
    public void take(Blob blob) {
        if (blob.size() <= Blob.SMALL_BYTES) {
            ByteSink.super.take(blob);
        } else if (drain != null) {
            flush();
            drain.take(blob);
        } else if (blob.size() > limit - size) {
            throw new TooLarge();
        } else {
            limit -= (int) blob.size();
            gaps = gaps == null ? new ArrayList<>() : gaps;
            gaps.add(new Outline.Gap(size, blob));
        }
    }

    /** Elements of {@code width} bytes each, little-endian, without their number. */
    void elements(int length, int width, Piece piece) {
        expect((long) length * width);
        int from = 0;
        while (from < length) {
            if (bytes.length - size < width) {
                flush();
            }
            int count = Math.min(length - from, (bytes.length - size) / width);
            ByteBuffer to = ByteBuffer.wrap(bytes, size, count * width).slice().order(ByteOrder.LITTLE_ENDIAN);
            piece.copy(to, from, count);
            size += count * width;
            from += count;
        }
    }

    /** Length in bytes and UTF-8. The text has no lone surrogates. */
    void text(String value) {
        if (value.length() <= LONGEST_TEXT_IN_PLACE && asciiInPlace(value)) {
            return;
        }
        expect(value.length());
        byte[] encoded = value.getBytes(java.nio.charset.StandardCharsets.UTF_8);
        unsigned(encoded.length);
        raw(encoded);
    }

    private boolean asciiInPlace(String value) {
        int length = value.length();
        reserve(length + 1);
        bytes[size] = (byte) length;
        for (int i = 0; i < length; i++) {
            char c = value.charAt(i);
            if (c >= 0x80) {
                return false;
            }
            bytes[size + 1 + i] = (byte) c;
        }
        size += length + 1;
        return true;
    }

    void nameFunctionsBy(@Nullable Function<Operation, byte[]> names) {
        naming = names;
    }

    void refuse(ProgramInstances instances) {
        refused = instances;
    }

    void requireNoInstance(Object value) {
        String name = refused == NamedInstances.NONE ? null : refused.nameOf(value);
        if (name != null) {
            throw new Unencodable("it is the bean or instance \"" + name + "\", and a task would work on a copy of it;"
                    + " make its method the operation, as in Task.call(bean::method, ...), or use it in a lambda");
        }
    }

    void function(Portable<?> function) {
        byte[] name = function.name(unnamed -> {
            if (naming == null) {
                throw new Unencodable("a function can be encoded only when a graph is submitted; pass it as a literal");
            }
            return naming.apply(unnamed);
        });
        unsigned(name.length);
        raw(name);
    }

    /** A class: its name and shape the first time, afterwards its place among the first 64 classes of the value. */
    void type(Class<?> type, byte[] described) {
        type(type, type, described);
    }

    /** @param identity tells the shapes apart with which objects of one class are written */
    void type(Class<?> type, Object identity, byte[] described) {
        if (isNew(identity)) {
            if (stateClasses != null) {
                stateClasses.add(type);
            }
            raw(described);
        }
    }

    /** Like a class, for the name and the kind of a converter. */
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

    /** Begins a record or an object of fields, before its tag. What a library's object holds gets no layouts. */
    void enter(Members members) {
        enter();
        if (members.isOfLibrary()) {
            libraryDepth++;
        } else {
            describe(members.layout());
        }
    }

    void leave(Members members) {
        leave();
        if (members.isOfLibrary()) {
            libraryDepth--;
        }
    }

    /** Writes a layout unless the value has it already; before the tag of an object. */
    void describe(Layout layout) {
        if (layouts == Layouts.NOWHERE || (libraryDepth > 0 && stateClasses == null)) {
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
