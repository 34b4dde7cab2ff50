package io.akkord.core.await;

import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * What a run knows of the earlier runs under its name, apart from their signals and exposed values.
 *
 * @param run counts the runs from 1
 * @param first identifies the submission that the name belongs to
 * @param retiredLife the incarnation of the previous run if its attempts may still store results, and otherwise 0
 * @param firstStored the stored values of this run have numbers from this one on
 * @param answers the latest calls of an entity by the ids of their signals, the oldest first
 */
public record Inheritance(
        long run, FirstSubmission first, long retiredLife, int firstStored, Map<Long, KeptAnswer> answers) {

    /** That of a first run. */
    public static final Inheritance NONE =
            new Inheritance(1, new FirstSubmission(0, 0, 0), 0, Given.FIRST_STORED, Map.of());

    /** The digest of a submission, and the two hashes of its content. */
    public record FirstSubmission(long digest, long byNames, long byInstructions) {}

    public boolean hasEarlierRuns() {
        return run > 1;
    }

    public void writeTo(PackedWriter out) {
        out.unsigned(run).fixedLong(first.digest()).fixedLong(first.byNames()).fixedLong(first.byInstructions());
        out.fixedLong(retiredLife).unsigned(firstStored).unsigned(answers.size());
        answers.forEach((call, answer) -> answer.writeTo(out.fixedLong(call)));
    }

    public static Inheritance readFrom(PackedReader in) {
        long run = in.unsigned();
        FirstSubmission first = new FirstSubmission(in.fixedLong(), in.fixedLong(), in.fixedLong());
        long retiredLife = in.fixedLong();
        int firstStored = in.unsignedInt();
        Map<Long, KeptAnswer> answers = new LinkedHashMap<>();
        for (int n = in.unsignedInt(); n > 0; n--) {
            answers.put(in.fixedLong(), KeptAnswer.readFrom(in));
        }
        return new Inheritance(run, first, retiredLife, firstStored, Collections.unmodifiableMap(answers));
    }
}
