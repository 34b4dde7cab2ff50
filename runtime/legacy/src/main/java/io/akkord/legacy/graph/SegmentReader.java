package io.akkord.legacy.graph;

import io.akkord.api.Attributes;
import io.akkord.api.TaskOptions;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.core.graph.GraphSegment;
import io.akkord.core.graph.OperationSpec;
import io.akkord.core.graph.PartColumn;
import io.akkord.core.graph.ProgramCode;
import io.akkord.core.graph.SegmentCodec;
import io.akkord.core.graph.TableCodec;
import io.akkord.legacy.Release;
import java.util.ArrayList;
import java.util.List;

/** Reads a segment of the formats 1 to 8. Each of them only adds to the one before it. */
record SegmentReader(int format, PackedReader in) {

    static final int WITH_EXPECTATIONS = 2;
    static final int WITH_PARTS = 6;
    static final int WITH_MERGED = 7;

    /** These are added to the kind of an operation. */
    private static final int WITH_PROGRAM = 64;

    private static final int WITH_ATTRIBUTES = 128;

    /** The version of the graph. One that names none has version 2. */
    private static final Attributes.Key<Integer> VERSION = new Attributes.Key<>("reader-version", Integer::valueOf);

    GraphSegment read() {
        GraphSegment segment = new GraphSegment(
                in.unsignedInt(),
                in.ints(),
                in.ints(),
                in.ints(),
                in.unsignedInt(),
                SegmentCodec.readList(in, _ -> operation()),
                in.ints(),
                in.unsignedInt(),
                SegmentCodec.readList(in, _ -> options()),
                in.ints(),
                in.bytes(),
                in.ints(),
                SegmentCodec.readList(in, PackedReader::text),
                in.ints(),
                SegmentCodec.readList(in, PackedReader::text),
                format >= WITH_PARTS ? in.ints() : PartColumn.NONE,
                format >= WITH_MERGED ? in.ints() : new int[0]);
        return segment.firstOperation() == 0 && !segment.operationTable().isEmpty()
                ? segment.withProgram(withConventions(segment.program()))
                : segment;
    }

    private static ProgramCode withConventions(ProgramCode program) {
        Release release = Release.ofVersion(program.attributes().get(VERSION).orElse(2));
        return new ProgramCode(
                        program.hash(),
                        program.whyNotSent(),
                        program.classes(),
                        program.attributes().without(VERSION))
                .following(release.conventions());
    }

    private TaskOptions options() {
        return TableCodec.readOptions(in, format >= WITH_EXPECTATIONS ? in : new PackedReader(new byte[2]));
    }

    private OperationSpec operation() {
        int number = in.unsignedInt();
        OperationSpec operation = TableCodec.readOperation(number & ~(WITH_PROGRAM | WITH_ATTRIBUTES), in);
        if ((number & WITH_ATTRIBUTES) != 0) {
            return operation.withProgram(ProgramCode.read(in));
        }
        return (number & WITH_PROGRAM) == 0 ? operation : operation.withProgram(programWithoutAttributes());
    }

    /** Most attributes are part of the hindrance, and the version is the fingerprint of a class without a name. */
    private ProgramCode programWithoutAttributes() {
        String hash = in.text();
        Hindrance hindrance = Hindrance.parse(in.text());
        Attributes attributes = hindrance.attributes();
        List<ProgramCode.ClassVersion> named = new ArrayList<>();
        for (ProgramCode.ClassVersion each : ProgramCode.readClasses(in)) {
            if (each.name().isEmpty()) {
                attributes = attributes.with(VERSION, (int) each.fingerprint());
            } else {
                named.add(each);
            }
        }
        return new ProgramCode(hash, hindrance.whyNotSent(), named, attributes);
    }
}
