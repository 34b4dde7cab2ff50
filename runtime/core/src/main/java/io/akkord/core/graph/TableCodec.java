package io.akkord.core.graph;

import io.akkord.api.Limit;
import io.akkord.api.RetryPolicy;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Rows of the operation table and of the options table as bytes. */
public final class TableCodec {

    private static final OperationSpec.Kind[] KINDS = OperationSpec.Kind.values();
    /** Added to the kind of an operation that is followed by its program. */
    private static final int WITH_PROGRAM = 192;

    /** Added to the kind of an operation that ends with the values of static fields. */
    private static final int WITH_STATICS = 256;

    private static final int IMPURE = 1;
    private static final int EFFECT = 2;

    /** Added to the flag of impure tasks if limits follow it. */
    private static final int WITH_LIMITS = 4;

    /** Instead of the number of tries, which is never 0: types of exceptions come first. */
    private static final int BY_TYPE = 0;

    private static final long NANOS_PER_SECOND = 1_000_000_000L;
    private static final long MOST_SECONDS = Long.MAX_VALUE / NANOS_PER_SECOND;

    private TableCodec() {}

    public static void write(PackedWriter out, OperationSpec spec) {
        out.unsigned(spec.kind().ordinal()
                        | (spec.namesProgram() ? WITH_PROGRAM : 0)
                        | (spec.statics().isEmpty() ? 0 : WITH_STATICS))
                .text(spec.className())
                .text(spec.methodName())
                .text(spec.signature())
                .unsigned(spec.methodKind())
                .bytes(spec.captured())
                .fixedLong(spec.fingerprint())
                .unsigned(spec.lambda() ? 1 : 0)
                .ints(spec.steps());
        if (spec.namesProgram()) {
            spec.program().writeTo(out);
        }
        if (!spec.statics().isEmpty()) {
            SegmentCodec.writeList(
                    out,
                    spec.statics(),
                    (row, value) ->
                            row.text(value.field()).signed(value.checksum()).unsigned(value.isSetting() ? 1 : 0));
        }
    }

    public static OperationSpec readOperation(PackedReader in) {
        int number = in.unsignedInt();
        OperationSpec operation = readOperation(number & ~(WITH_PROGRAM | WITH_STATICS), in);
        if ((number & WITH_PROGRAM) != 0) {
            operation = operation.withProgram(ProgramCode.read(in));
        }
        return (number & WITH_STATICS) == 0
                ? operation
                : operation.withStatics(SegmentCodec.readList(
                        in, row -> new StaticValue(row.text(), (int) row.signed(), readFlag(row))));
    }

    /** Reads what stands between the kind of an operation and its program. */
    public static OperationSpec readOperation(int kind, PackedReader in) {
        if (kind >= KINDS.length) {
            throw new IllegalArgumentException("no kind of operation has the number " + kind);
        }
        return new OperationSpec(
                KINDS[kind],
                in.text(),
                in.text(),
                in.text(),
                in.unsignedInt(),
                in.bytes(),
                in.fixedLong(),
                readFlag(in),
                in.ints());
    }

    public static void write(PackedWriter out, TaskOptions options) {
        RetryPolicy retry = options.retry();
        if (retriesByType(options)) {
            out.unsigned(BY_TYPE);
            SegmentCodec.writeList(out, retry.onlyTypes(), PackedWriter::text);
            SegmentCodec.writeList(out, retry.exceptTypes(), PackedWriter::text);
        }
        out.unsigned(retry.maxTries());
        write(out, retry.firstBackoff());
        out.fixedLong(Double.doubleToLongBits(retry.factor()));
        write(out, retry.maxBackoff());
        out.unsigned(options.deadline().isPresent() ? 1 : 0);
        options.deadline().ifPresent(deadline -> write(out, deadline));
        out.signed(options.priority());
        out.unsigned(options.resources().size());
        options.resources().forEach((name, amount) -> out.text(name).unsigned(amount));
        out.unsigned(options.checkpoint() ? 1 : 0);
        write(out, options.node());
        write(out, options.role());
        int purity = options.effect() ? EFFECT : options.impure() ? IMPURE : 0;
        out.unsigned(purity | (hasLimits(options) ? WITH_LIMITS : 0));
        if (hasLimits(options)) {
            SegmentCodec.writeList(out, options.limits(), TableCodec::writeLimit);
        }
        out.unsigned(options.expectedRun().isPresent() ? 1 : 0);
        options.expectedRun().ifPresent(run -> write(out, run));
        out.unsigned(options.expectedBytes().isPresent() ? 1 : 0);
        options.expectedBytes().ifPresent(out::unsigned);
    }

    public static TaskOptions readOptions(PackedReader in) {
        return readOptions(in, in);
    }

    /** Reads a row whose expected run time and size, which come last, are in another place. */
    public static TaskOptions readOptions(PackedReader in, PackedReader expectations) {
        RetryPolicy retry = readRetry(in);
        Optional<Duration> deadline = readFlag(in) ? Optional.of(readDuration(in)) : Optional.empty();
        int priority = Math.toIntExact(within(in.signed(), Integer.MIN_VALUE, Integer.MAX_VALUE, "priority"));
        Map<String, Integer> resources = readResources(in);
        boolean checkpoint = readFlag(in);
        Optional<String> node = readName(in);
        Optional<String> role = readName(in);
        int flag = in.unsignedInt();
        boolean limited = (flag & WITH_LIMITS) != 0;
        long purity = within(limited ? flag - WITH_LIMITS : flag, 0, EFFECT, "the flag of impure tasks");
        List<Limit> limits = limited ? SegmentCodec.readList(in, TableCodec::readLimit) : List.of();
        return new TaskOptions(
                retry,
                deadline,
                priority,
                resources,
                checkpoint,
                node,
                role,
                purity > 0,
                readFlag(expectations) ? Optional.of(readDuration(expectations)) : Optional.empty(),
                readFlag(expectations) ? OptionalLong.of(expectations.unsigned()) : OptionalLong.empty(),
                purity == EFFECT,
                limits);
    }

    private static boolean hasLimits(TaskOptions options) {
        return !options.limits().isEmpty();
    }

    private static void writeLimit(PackedWriter out, Limit limit) {
        write(out.text(limit.name()).unsigned(limit.size()), limit.period());
    }

    private static Limit readLimit(PackedReader in) {
        return new Limit(in.text(), in.unsignedInt(), readDuration(in));
    }

    private static boolean retriesByType(TaskOptions options) {
        return !options.retry().onlyTypes().isEmpty()
                || !options.retry().exceptTypes().isEmpty();
    }

    private static RetryPolicy readRetry(PackedReader in) {
        int first = in.unsignedInt();
        boolean byType = first == BY_TYPE;
        List<String> only = byType ? SegmentCodec.readList(in, PackedReader::text) : List.of();
        List<String> except = byType ? SegmentCodec.readList(in, PackedReader::text) : List.of();
        return new RetryPolicy(
                byType ? in.unsignedInt() : first,
                readDuration(in),
                Double.longBitsToDouble(in.fixedLong()),
                readDuration(in),
                only,
                except);
    }

    private static Map<String, Integer> readResources(PackedReader in) {
        Map<String, Integer> resources = new TreeMap<>();
        for (int left = in.unsignedInt(); left > 0; left--) {
            String name = in.text();
            if (resources.put(name, in.unsignedInt()) != null) {
                throw new IllegalArgumentException("resource " + name + " is given twice");
            }
        }
        return resources;
    }

    /** Longer than 292 years would overflow where the duration is counted in nanoseconds, and is as good as for ever. */
    private static void write(PackedWriter out, Duration duration) {
        boolean forEver = duration.getSeconds() >= MOST_SECONDS;
        out.signed(forEver ? MOST_SECONDS : duration.getSeconds()).unsigned(forEver ? 0 : duration.getNano());
    }

    private static Duration readDuration(PackedReader in) {
        long seconds = within(in.signed(), -MOST_SECONDS, MOST_SECONDS, "a duration in seconds");
        return Duration.ofSeconds(seconds, within(in.unsignedInt(), 0, NANOS_PER_SECOND - 1, "nanoseconds"));
    }

    private static void write(PackedWriter out, Optional<String> name) {
        out.unsigned(name.isPresent() ? 1 : 0);
        name.ifPresent(out::text);
    }

    private static Optional<String> readName(PackedReader in) {
        return readFlag(in) ? Optional.of(in.text()) : Optional.empty();
    }

    private static boolean readFlag(PackedReader in) {
        return within(in.unsignedInt(), 0, 1, "a flag") == 1;
    }

    private static long within(long value, long least, long most, String what) {
        if (value < least || value > most) {
            throw new IllegalArgumentException(what + " is " + value + ", not from " + least + " to " + most);
        }
        return value;
    }
}
