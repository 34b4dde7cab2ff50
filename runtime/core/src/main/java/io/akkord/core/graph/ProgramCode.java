package io.akkord.core.graph;

import io.akkord.api.Attributes;
import io.akkord.api.internal.QueryLabel;
import io.akkord.api.internal.UnicodeText;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.attribute.AttributeCodec;
import io.akkord.core.attribute.AttributeKeys;
import java.util.List;
import java.util.Optional;

/**
 * What a graph says of the code of the program that submitted it. It stands in the first row of the operation table, which every
 * worker gets before any task. Like a fingerprint it is a version, and no part of the graph's content.
 *
 * @param hash SHA-256 of the list of its jars, by which workers find them; empty if they were not sent
 * @param whyNotSent why they were not sent, and what to do; empty if they were sent
 * @param classes those of the submitted operations: a worker that has all of them needs nothing else
 * @param attributes the other facts about the submission, such as its {@link Provenance}
 */
public record ProgramCode(String hash, String whyNotSent, List<ClassVersion> classes, Attributes attributes) {

    /** Of a program that sends no code. */
    public static final ProgramCode NONE = new ProgramCode("", "", List.of());

    /** The folder of the checkpoint store that holds sent code. The key of a graph never begins with a dot. */
    public static final String FOLDER = ".code";

    /** A class as the program has it; the fingerprint is 0 if it holds no operation. */
    public record ClassVersion(String name, long fingerprint) {}

    public ProgramCode {
        whyNotSent = UnicodeText.replaceLoneSurrogates(whyNotSent);
        classes = List.copyOf(classes);
    }

    public ProgramCode(String hash, String whyNotSent, List<ClassVersion> classes) {
        this(hash, whyNotSent, classes, Attributes.NONE);
    }

    private ProgramCode with(Attributes others) {
        return new ProgramCode(hash, whyNotSent, classes, others);
    }

    public Conventions conventions() {
        return Conventions.of(attributes);
    }

    public ProgramCode following(Conventions conventions) {
        return conventions.equals(conventions()) ? this : with(conventions.writeTo(attributes));
    }

    /** Another version of the same program. Its fingerprints are not known without looking into the jars. */
    ProgramCode replacedBy(String otherHash) {
        return new ProgramCode(
                otherHash,
                whyNotSent,
                classes.stream().map(each -> new ClassVersion(each.name(), 0)).toList(),
                attributes);
    }

    public ProgramCode from(Provenance client) {
        return with(attributes.with(AttributeKeys.OWNER, client.owner()).with(AttributeKeys.PROGRAM, client.program()));
    }

    /** The same program with the owner of another one, or without an owner if that one has none. */
    public ProgramCode ownedAs(ProgramCode other) {
        return with(other.attributes
                .get(AttributeKeys.OWNER)
                .map(owner -> attributes.with(AttributeKeys.OWNER, owner))
                .orElseGet(() -> attributes.without(AttributeKeys.OWNER)));
    }

    public Optional<Provenance> provenance() {
        return attributes.get(AttributeKeys.OWNER).map(owner -> new Provenance(owner, text(AttributeKeys.PROGRAM)));
    }

    /** The same program in another trace, or in none if the context is empty. */
    public ProgramCode inTrace(String context) {
        return with(
                context.isEmpty()
                        ? attributes.without(AttributeKeys.TRACE_CONTEXT)
                        : attributes.with(AttributeKeys.TRACE_CONTEXT, context.replace('\n', ' ')));
    }

    public ProgramCode withValueCode(long fingerprint) {
        return with(attributes.with(AttributeKeys.VALUE_CODE, Long.toHexString(fingerprint)));
    }

    String valueCode() {
        return text(AttributeKeys.VALUE_CODE);
    }

    /** The context of the span that submitted the graph; empty if the graph is not traced. */
    public String traceContext() {
        return text(AttributeKeys.TRACE_CONTEXT);
    }

    public ProgramCode forQuery(QueryLabel label) {
        return with(attributes
                .with(AttributeKeys.QUERY_ID, label.id())
                .with(AttributeKeys.QUERY_STEP, label.step())
                .with(AttributeKeys.QUERY_TEXT, label.text()));
    }

    /** Returns the query that the graph belongs to, if any. */
    public Optional<QueryLabel> query() {
        return attributes
                .get(AttributeKeys.QUERY_ID)
                .map(id -> new QueryLabel(id, text(AttributeKeys.QUERY_STEP), text(AttributeKeys.QUERY_TEXT)));
    }

    private String text(Attributes.Key<String> key) {
        return attributes.get(key).orElse("");
    }

    /** The fingerprint of a class in the jars; 0 if it is not known without looking into them. */
    public long fingerprintOf(String className) {
        for (ClassVersion each : classes) {
            if (each.name().equals(className)) {
                return each.fingerprint();
            }
        }
        return 0;
    }

    void writeTo(PackedWriter out) {
        SegmentCodec.writeList(out.text(hash).text(whyNotSent), classes, ProgramCode::write);
        AttributeCodec.write(out, attributes);
    }

    private static void write(PackedWriter out, ClassVersion version) {
        out.text(version.name()).fixedLong(version.fingerprint());
    }

    public static ProgramCode read(PackedReader in) {
        return new ProgramCode(in.text(), in.text(), readClasses(in), AttributeCodec.read(in));
    }

    public static List<ClassVersion> readClasses(PackedReader in) {
        return SegmentCodec.readList(in, row -> new ClassVersion(row.text(), row.fixedLong()));
    }
}
