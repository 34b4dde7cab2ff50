package io.akkord.core.attribute;

import io.akkord.api.Attributes.Key;
import java.time.Instant;

/** Lists the attributes of submissions, statuses and refusals that are not public. */
public final class AttributeKeys {

    public static final Key<String> OWNER = text("owner");
    public static final Key<String> PROGRAM = text("program");

    /** The versions that an uploaded program has of the libraries that workers supply. */
    public static final Key<String> LIBRARIES = text("libraries");

    public static final Key<String> TRACE_CONTEXT = text("trace-context");
    public static final Key<String> QUERY_ID = text("query-id");
    public static final Key<String> QUERY_STEP = text("query-step");
    public static final Key<String> QUERY_TEXT = text("query-text");

    /** The graph waits for code, has run no operation and holds no signal, so another graph can take its place. */
    public static final Key<Boolean> REPLACEABLE = flag("replaceable");

    /** Of a schedule and of its runs: a hash of the tasks of a run and of their code. */
    public static final Key<String> WORK = text("work");

    /** Of a named graph: a fingerprint of the code in the classes of its values. */
    public static final Key<String> VALUE_CODE = text("value-code");

    /** A submission was refused because its parts came from two clients, so it can be sent again. */
    public static final Key<Boolean> MIXED_PARTS = flag("mixed-parts");

    /** No changed code is known that could be accepted. Workers are asked then, so a later request may succeed. */
    public static final Key<Boolean> NOTHING_TO_ACCEPT = flag("nothing-to-accept");

    /** A request was refused because of the surroundings, such as a full disk, so the same request may succeed later. */
    public static final Key<Boolean> TEMPORARY = flag("temporary");

    /** A submission was refused because too many graphs are queued, so its client waits and sends it again. */
    public static final Key<Boolean> QUEUE_FULL = flag("queue-full");

    /** The time of a passivated schedule before its next one. If this is in the future, the clock has been set back. */
    public static final Key<Instant> PREVIOUS_DUE = new Key<>("previous-due", Instant::parse);

    private AttributeKeys() {}

    private static Key<String> text(String name) {
        return new Key<>(name, text -> text);
    }

    private static Key<Boolean> flag(String name) {
        return new Key<>(name, Boolean::valueOf);
    }
}
