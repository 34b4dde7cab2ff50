package io.akkord.execution.value;

import io.akkord.api.Operation;
import io.akkord.api.OperationRefusedException;
import io.akkord.api.internal.OldData;
import io.akkord.api.internal.Snapshot;
import io.akkord.core.graph.Conventions;
import io.akkord.execution.allow.AllowList;
import io.akkord.execution.allow.NotAllowedException;
import io.akkord.execution.instance.ProgramInstances;
import io.akkord.execution.value.bytes.ByteSink;
import io.akkord.execution.value.bytes.ByteWriter;
import io.akkord.execution.value.bytes.Outline;
import io.akkord.execution.value.convert.Converters;
import io.akkord.execution.value.convert.Serializers;
import io.akkord.execution.value.layout.Layout;
import io.akkord.execution.value.layout.MemberFilter;
import io.akkord.execution.value.type.ClassFinder;
import io.akkord.execution.value.type.UndecodableException;
import io.akkord.execution.value.type.Unencodable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Values to bytes and back: one tag byte, then the payload.
 *
 * <p>Arrays of primitives are raw and little-endian; records, lists, sets, maps and arrays go element by element; enums
 * by name; other classes by their {@linkplain Converters converter}, or else by their fields. A list is decoded as an array list, an unordered set or map as a
 * hash set or map, one with an order of its own as a linked one, a sorted one as a tree: all belong to whoever asked for
 * them. Equal values have equal bytes in every process, and a decoded value has again the bytes it was decoded from. Functions, resources and
 * other objects of a process are refused; Java serialization is never used.
 *
 * <p>A {@linkplain #forGraph codec for a graph} also writes the names of members, once for each class in a value. Every codec reads
 * them, and so reads values whose classes have changed. Such a value has other bytes when it is encoded again.
 *
 * <p>Safe for use by several threads; a value must not be changed while it is encoded.
 */
public final class ValueCodec {

    /**
     * The CRC32C and the number of bytes of an encoded value.
     *
     * @param size bytes; may be more than an array can hold
     */
    public record Digest(int crc32c, long size) {}

    /** Of bytes that are there. */
    public static Digest digest(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return new Digest((int) crc.getValue(), bytes.length);
    }

    /** What it writes about classes. */
    private enum Layouts {
        NONE,
        NAMES,
        /** None, and it uses a converter or a rule only if the value would change without it. */
        MINIMAL
    }

    private static final int SMALL_COPY = 64 * 1024;

    private final ClassFinder classes;
    /** For what was encoded by this process, of classes that it has already. */
    private final ClassFinder present;

    private final @Nullable FunctionNames naming;
    private final ProgramInstances instances;
    private final Layouts layouts;
    private final Converters converters;

    private final Conventions conventions;

    /**
     * A codec that makes objects only of the classes that the list allows, found by the loader. Encoding needs neither.
     */
    public ValueCodec(AllowList allowed, ClassLoader loader) {
        this(allowed, loader, Serializers.Source.DEFAULT);
    }

    /** As above, with the serializers of a session or a node. */
    public ValueCodec(AllowList allowed, ClassLoader loader, Serializers.Source serializers) {
        this.classes = new ClassFinder(allowed, loader);
        this.present = new ClassFinder(AllowList.everything(), loader);
        this.converters = new Converters(present, serializers);
        this.instances = ProgramInstances.of(loader);
        this.naming = null;
        this.conventions = Conventions.DEFAULT;
        this.layouts = Layouts.NONE;
    }

    private ValueCodec(ValueCodec base, @Nullable FunctionNames naming, Conventions conventions, Layouts layouts) {
        this.instances = base.instances;
        this.converters = base.converters;
        this.conventions = conventions;
        this.layouts = layouts;
        this.classes = base.classes;
        this.present = base.present;
        this.naming = naming;
    }

    /** Encodes the functions that values contain in a {@link io.akkord.api.Portable}. */
    public interface FunctionNames {

        /** @throws OperationRefusedException if the function cannot be sent, or if it is pure and calls a step */
        byte[] of(Operation function, @Nullable Snapshot snapshot, boolean impure);

        /** Is told of the class of each record, enum constant and object of fields. */
        void note(Class<?> type);
    }

    /** A codec whose {@code encode} also takes a {@link io.akkord.api.Portable} that has not travelled yet. */
    public ValueCodec naming(FunctionNames functions) {
        return new ValueCodec(this, functions, conventions, layouts);
    }

    /** The instances of the codec's class loader. {@code encode} refuses them, because a task would get a copy. */
    public ProgramInstances instances() {
        return instances;
    }

    /** A codec of the same classes for the values of a graph, which name their members. */
    public ValueCodec forGraph(Conventions graph) {
        return layouts == Layouts.NAMES && graph.equals(conventions)
                ? this
                : new ValueCodec(this, naming, graph, Layouts.NAMES);
    }

    /**
     * A codec for values that several graphs or clients read and compare by their bytes. These depend as little as possible on the
     * converters of the writer.
     */
    public ValueCodec forSharedValues() {
        return new ValueCodec(this, naming, Conventions.DEFAULT, Layouts.MINIMAL);
    }

    /** A codec for the single records of collections in graphs with lenient values. */
    public ValueCodec lenient() {
        return new ValueCodec(this, naming, Conventions.LENIENT, Layouts.NONE);
    }

    public Conventions conventions() {
        return conventions;
    }

    private boolean writesLayouts() {
        return layouts == Layouts.NAMES
                && conventions
                        .storedBy()
                        .map(release ->
                                OldData.require(OldValues.class, "the graph").namesMembers(release))
                        .orElse(true);
    }

    /** Whether the allow-list lets it make objects of a user's class. */
    public boolean allows(String className) {
        return classes.allows(className);
    }

    /** The loader that finds its classes. */
    public ClassLoader loader() {
        return classes.loader();
    }

    /** See {@link ClassFinder#find}. */
    public Class<?> valueClass(String name) {
        return classes.find(name);
    }

    ValueWriter prepare(ValueWriter out) {
        return out.following(conventions)
                .exact(!conventions.hasLenientValues() && layouts != Layouts.MINIMAL)
                .with(converters);
    }

    private ValueWriter withLayouts(ValueWriter out) {
        return prepare(out).with(writesLayouts() ? ValueWriter.Layouts.AT_FIRST_USE : ValueWriter.Layouts.NOWHERE);
    }

    /** What a codec encodes that names functions is part of a graph's content, so its layouts must be easy to leave out. */
    private ValueWriter wholeWriter() {
        ValueWriter out = withLayouts(ValueWriter.keeping(Integer.MAX_VALUE));
        return naming != null && writesLayouts() ? out.with(ValueWriter.Layouts.IN_FRONT) : out;
    }

    /**
     * The bytes of the value.
     *
     * @throws OperationRefusedException if it cannot travel; the message has the path of the offending field
     */
    public byte[] encode(@Nullable Object value) {
        return encode(value, () -> rootOf(value));
    }

    /**
     * As {@link #encode(Object)}.
     *
     * @param path where the value stands, to begin the path in the message with
     */
    public byte[] encode(@Nullable Object value, String path) {
        return encode(value, () -> path);
    }

    /** As {@link #encode(Object, String)}; the path is asked for only if there is a message. */
    public byte[] encode(@Nullable Object value, Supplier<String> path) {
        return layouts != Layouts.MINIMAL
                ? encode(wholeWriter(), value, path)
                : encodeShared(this::wholeWriter, value, path);
    }

    private byte[] encodeShared(Supplier<ValueWriter> writers, @Nullable Object value, Supplier<String> path) {
        try {
            return encode(writers.get().strict(), value, path);
        } catch (OperationRefusedException wouldChange) {
            return encode(writers.get().exact(true), value, path);
        }
    }

    /** As {@link #encode(Object)} without any converter, so that equal lists and records have equal bytes in every process. */
    public byte[] encodeKey(@Nullable Object key) {
        return encode(wholeWriter().with((Converters) null), key, () -> rootOf(key));
    }

    /** Writes the layouts of all classes, even inside a library's objects, and adds these classes to the set. */
    public byte[] encodeState(@Nullable Object value, Set<Class<?>> classes) {
        Supplier<ValueWriter> writers =
                () -> prepare(ValueWriter.keeping(Integer.MAX_VALUE)).forState(classes);
        return layouts != Layouts.MINIMAL
                ? encode(writers.get(), value, () -> rootOf(value))
                : encodeShared(writers, value, () -> rootOf(value));
    }

    /** As {@link #decode(byte[])}, but classes may also have changed inside a library's objects. */
    public @Nullable Object decodeState(byte[] bytes) {
        return decodeForeign(reader(bytes).forState());
    }

    private byte[] encode(ValueWriter out, @Nullable Object value, Supplier<String> path) {
        out.nameFunctionsBy(naming);
        out.refuse(instances);
        try {
            write(out, value, path);
        } catch (ByteWriter.TooLarge e) {
            throw new OperationRefusedException(
                    path.get() + ": the value has more than 2 GiB when encoded, which only the result of a task"
                            + " may have; create it in a task, or split it");
        }
        return out.toBytes();
    }

    /**
     * The bytes of the value if there are at most {@code limit}, else empty. Cheap for large arrays and texts, whose
     * size is known before they are copied.
     *
     * @throws OperationRefusedException as {@link #encode(Object)}, unless the limit is passed before it is found
     */
    public Optional<byte[]> encodeUpTo(@Nullable Object value, int limit) {
        ValueWriter out = writeUpTo(value, limit);
        return out == null ? Optional.empty() : Optional.of(out.toBytes());
    }

    /** As {@link #encodeUpTo}; empty also if the value has a large blob, whose bytes would come onto the heap. */
    public Optional<byte[]> encodeWithoutBlobs(@Nullable Object value, int limit) {
        return Optional.ofNullable(writeUpTo(value, limit))
                .map(ValueWriter::toOutline)
                .filter(outline -> outline.gaps().isEmpty())
                .map(Outline::bytes);
    }

    private @Nullable ValueWriter writeUpTo(@Nullable Object value, int limit) {
        ValueWriter out = withLayouts(ValueWriter.keeping(limit));
        try {
            write(out, value, () -> rootOf(value));
        } catch (ByteWriter.TooLarge e) {
            return null;
        }
        return out.overLimit() ? null : out;
    }

    /**
     * CRC32C and size of what {@link #encode(Object)} returns, without holding it.
     *
     * @throws OperationRefusedException as {@link #encode(Object)}
     */
    public Digest digestAndSize(@Nullable Object value) {
        return measure(value).digest();
    }

    /** As {@link #digestAndSize}, with the files of its blobs. */
    public ValueDigest measure(@Nullable Object value) {
        ValueDigest measure = new ValueDigest();
        drain(value, measure);
        return measure;
    }

    /**
     * Writes the bytes to a stream in pieces of at most 128 KiB, without holding them together, and returns their digest.
     *
     * @throws OperationRefusedException as {@link #encode(Object)}; a part may have been written
     * @throws IOException from the stream
     */
    public Digest encodeTo(@Nullable Object value, OutputStream stream) throws IOException {
        return ValueDigest.into(stream, drain -> drain(value, drain));
    }

    private void drain(@Nullable Object value, ByteSink drain) {
        ValueWriter out = withLayouts(ValueWriter.draining(drain));
        write(out, value, () -> rootOf(value));
        out.finish();
    }

    private static void write(ValueWriter out, @Nullable Object value, Supplier<String> path) {
        try {
            Forms.write(out, value);
        } catch (Unencodable refused) {
            throw new OperationRefusedException(refused.sentence(path.get()));
        }
    }

    private static String rootOf(@Nullable Object value) {
        String type = value == null || value.getClass().isHidden()
                ? ""
                : value.getClass().getSimpleName();
        return type.isEmpty() ? "value" : "value (" + type + ")";
    }

    /**
     * The value of the bytes, all of which must belong to it.
     *
     * @throws UndecodableException if the bytes are damaged or a class is missing or differs on this node
     * @throws NotAllowedException if they name a class that the allow-list does not
     */
    public @Nullable Object decode(byte[] bytes) {
        return decode(bytes, 0, bytes.length);
    }

    /** As {@link #decode(byte[])}, of the bytes from {@code from} to before {@code end}. */
    public @Nullable Object decode(byte[] bytes, int from, int end) {
        return decodeForeign(new ValueReader(bytes, from, end, classes));
    }

    /** As {@link #decode(byte[])}, but the classes must have the members that they had; for bytes that are compared or hashed. */
    public @Nullable Object decodeExactly(byte[] bytes) {
        return decodeForeign(reader(bytes).exact());
    }

    /**
     * As {@link #decode(byte[])}, of the next {@code length} bytes of a stream, without holding them together: arrays are
     * filled from it, and large blobs go to files. All are taken, also if they cannot be decoded.
     * The stream is believed to have as many.
     *
     * @throws IOException from the stream
     */
    public @Nullable Object decode(InputStream stream, long length) throws IOException {
        ValueReader in = new ValueReader(stream, length, Map.of(), classes);
        try {
            return decodeForeign(in);
        } catch (UndecodableException | NotAllowedException e) {
            stream.skipNBytes(in.unread());
            throw e;
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** As {@link #decode(byte[])}, of bytes that this process has encoded itself: no allow-list is asked. */
    public @Nullable Object decodeOwn(byte[] bytes) {
        return decode(new ValueReader(bytes, 0, bytes.length, present));
    }

    /**
     * The value itself if nobody can change it, else a copy that shares nothing with it that could be changed.
     *
     * @throws OperationRefusedException as {@link #encode(Object)}
     */
    public @Nullable Object copy(@Nullable Object value) {
        if (value == null || Immutability.of(value)) {
            return value;
        }
        Object copy = Copies.of(value);
        if (copy != null) {
            return copy;
        }
        ValueCodec exact = new ValueCodec(this, naming, conventions, Layouts.NONE);
        Optional<byte[]> small = exact.encodeWithoutBlobs(value, SMALL_COPY);
        return small.isPresent() ? decodeOwn(small.get()) : exact.copyInPieces(value);
    }

    private @Nullable Object copyInPieces(@Nullable Object value) {
        return decodeOwn(inPieces(value));
    }

    KeptPieces inPieces(@Nullable Object value) {
        KeptPieces pieces = new KeptPieces();
        drain(value, pieces);
        return pieces;
    }

    @Nullable
    Object decodeOwn(KeptPieces pieces) {
        return decode(pieces.reader(present));
    }

    /**
     * Whether two literals have the same content although their classes differ: they agree in the members that both have, and those
     * that only the later one has are null, zero, false or empty. Makes no object of a user's class.
     */
    public static boolean haveSameContent(byte[] earlier, byte[] later) {
        ValueCodec codec = new ValueCodec(AllowList.of(List.of()), ValueCodec.class.getClassLoader());
        try {
            Map<Integer, Layout> before = codec.reader(earlier).header();
            Map<Integer, Layout> now = codec.reader(later).header();
            return !before.equals(now)
                    && Arrays.equals(
                            codec.encode(codec.reader(earlier).value(MemberFilter.withoutLost(now))),
                            codec.encode(codec.reader(later).value(MemberFilter.withoutGained(before))));
        } catch (RuntimeException | StackOverflowError notComparable) {
            return false;
        }
    }

    /**
     * Returns the content of a value as the writer of the earlier ones would have had it. It lacks the members that these lack, if they
     * say nothing or if the writer was given them and so has dropped them. Makes no object of a user's class.
     */
    public static byte[] contentAsIn(List<byte[]> earlier, List<byte[]> given, byte[] value) {
        ValueCodec codec = new ValueCodec(AllowList.of(List.of()), ValueCodec.class.getClassLoader());
        try {
            MemberFilter filter = MemberFilter.withoutDropped(codec.layouts(earlier), codec.layouts(given));
            return codec.encode(codec.reader(value).value(filter));
        } catch (RuntimeException | StackOverflowError notComparable) {
            return value;
        }
    }

    private Map<Integer, Layout> layouts(List<byte[]> values) {
        Map<Integer, Layout> all = new HashMap<>();
        values.forEach(value -> all.putAll(reader(value).header()));
        return all;
    }

    /**
     * Reads a value for display. Objects come as {@link io.akkord.execution.value.layout.Classless} if the value names their members.
     *
     * @throws UndecodableException if it is damaged, or needs a class that is missing
     * @throws NotAllowedException if it needs a class that the allow-list does not have
     */
    public @Nullable Object decodeWithoutClasses(byte[] bytes) {
        return decode(reader(bytes).withoutClasses());
    }

    /**
     * Reads a value that does not name its members, in order to search it. The end of an object is unknown then, so all that
     * follows counts as its content, and one inside a collection may be undecodable.
     */
    public @Nullable Object decodeWithoutLayouts(byte[] bytes) {
        return decode(reader(bytes).withoutLayouts());
    }

    private ValueReader reader(byte[] bytes) {
        return new ValueReader(bytes, 0, bytes.length, classes).with(converters);
    }

    /** The bytes may have been written with other classes. */
    private @Nullable Object decodeForeign(ValueReader in) {
        try {
            return decode(in);
        } catch (UndecodableException e) {
            throw e.fromElsewhere();
        }
    }

    private @Nullable Object decode(ValueReader in) {
        Object value;
        try {
            value = in.with(converters).value();
        } catch (UndecodableException | NotAllowedException | UncheckedIOException e) {
            throw e;
        } catch (Unencodable e) {
            throw new UndecodableException(e.sentence("value"));
        } catch (RuntimeException | StackOverflowError | LinkageError e) {
            throw new UndecodableException("damaged value: " + e, e);
        }
        if (!in.atEnd()) {
            throw in.damaged("bytes follow the value");
        }
        return value;
    }
}
