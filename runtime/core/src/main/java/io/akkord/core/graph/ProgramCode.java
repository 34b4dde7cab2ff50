package io.akkord.core.graph;

import io.akkord.api.internal.UnicodeText;
import io.akkord.core.packed.PackedReader;
import io.akkord.core.packed.PackedWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a graph says of the code of the program that submitted it. It stands in the first row of the operation table, which every
 * worker gets before any task. Like a fingerprint it is a version, and no part of the graph's content.
 *
 * @param hash SHA-256 of the list of its jars, by which workers find them; empty if they were not sent
 * @param hindrance why they were not sent, and what to do, if they were not; then lines with the trace context and the {@link Provenance}, which
 *     builds that know none store and pass on with the rest
 * @param classes those of the submitted operations: a worker that has all of them needs nothing else; see also {@link #reading}
 */
public record ProgramCode(String hash, String hindrance, List<ClassVersion> classes) {

    /** Of a program that sends no code. */
    public static final ProgramCode NONE = new ProgramCode("", "", List.of());

    /** The folder of the checkpoint store that holds sent code. The key of a graph never begins with a dot. */
    public static final String FOLDER = ".code";

    private static final String BY = "\nSubmitted by ";
    private static final String TRACE = "\nTrace context: ";
    private static final String WITH = " with ";

    /** A class as the program has it; the fingerprint is 0 if it holds no operation. */
    public record ClassVersion(String name, long fingerprint) {}

    public ProgramCode {
        hindrance = UnicodeText.replaceLoneSurrogates(hindrance);
        classes = List.copyOf(classes);
    }

    /**
     * The same program, whose client reads what this {@link ClusterVersion} allows. Workers write results and failures of the graph
     * in no newer format, so that older clients keep working. It is stored as the version of a class without a name.
     */
    public ProgramCode reading(int version) {
        if (version == readableVersion()) {
            return this;
        }
        List<ClassVersion> all = new ArrayList<>(operationClasses());
        if (version > ClusterVersion.OLDEST) {
            all.add(new ClassVersion("", version));
        }
        return new ProgramCode(hash, hindrance, all);
    }

    /** Another version of the same program. Its fingerprints are not known without looking into the jars. */
    ProgramCode replacedBy(String otherHash) {
        return new ProgramCode(
                        otherHash,
                        hindrance,
                        operationClasses().stream()
                                .map(each -> new ClassVersion(each.name(), 0))
                                .toList())
                .reading(readableVersion());
    }

    /** See {@link #reading}. */
    public int readableVersion() {
        return (int) Math.max(ClusterVersion.OLDEST, fingerprintOf(""));
    }

    public List<ClassVersion> operationClasses() {
        return classes.stream().filter(each -> !each.name().isEmpty()).toList();
    }

    public ProgramCode from(Provenance client) {
        return new ProgramCode(hash, beforeProvenance() + BY + client.owner() + WITH + client.program(), classes);
    }

    public Optional<Provenance> provenance() {
        int by = hindrance.lastIndexOf(BY);
        int with = hindrance.lastIndexOf(WITH);
        return by < 0 || with < by + BY.length()
                ? Optional.empty()
                : Optional.of(new Provenance(
                        hindrance.substring(by + BY.length(), with), hindrance.substring(with + WITH.length())));
    }

    /** The same program in another trace, or in none if the context is empty. */
    public ProgramCode inTrace(String context) {
        String line = context.isEmpty() ? "" : TRACE + context.replace('\n', ' ');
        return new ProgramCode(
                hash,
                whyNotSent() + line + hindrance.substring(beforeProvenance().length()),
                classes);
    }

    /** The context of the span that submitted the graph; empty if the graph is not traced. */
    public String traceContext() {
        String head = beforeProvenance();
        int at = head.lastIndexOf(TRACE);
        return at < 0 ? "" : head.substring(at + TRACE.length());
    }

    /** Empty if the jars were sent. */
    public String whyNotSent() {
        String head = beforeProvenance();
        int at = head.lastIndexOf(TRACE);
        return at < 0 ? head : head.substring(0, at);
    }

    private String beforeProvenance() {
        int by = hindrance.lastIndexOf(BY);
        return by < 0 ? hindrance : hindrance.substring(0, by);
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
        out.text(hash).text(hindrance).unsigned(classes.size());
        classes.forEach(each -> out.text(each.name()).fixedLong(each.fingerprint()));
    }

    static ProgramCode read(PackedReader in) {
        String hash = in.text();
        String hindrance = in.text();
        List<ClassVersion> classes = new ArrayList<>();
        for (int left = in.unsignedInt(); left > 0; left--) {
            classes.add(new ClassVersion(in.text(), in.fixedLong()));
        }
        return new ProgramCode(hash, hindrance, classes);
    }
}
