package io.akkord.legacy.graph;

import io.akkord.api.Schedule;
import io.akkord.api.internal.bytes.PackedReader;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.core.graph.FormatVersion;
import io.akkord.core.message.Failure;
import io.akkord.core.message.FailureCodec;
import java.util.ArrayList;
import java.util.List;

/** Converts a snapshot of the formats 3 to 9 to format 10, section by section. A section that its format lacks gets its defaults. */
final class SnapshotConverter {

    private static final int OLDEST = 3;
    private static final int WITH_DEATHS = 4;
    private static final int WITH_ALL_FAILURES = 5;
    private static final int WITH_LIFE = 6;
    private static final int WITH_GROWTH = 7;
    private static final int WITH_WAITS = 8;
    private static final int WITH_REPLAY = 9;
    private static final int TARGET = 10;

    private static final int RETURNED = 0;
    private static final int DECIDED = 2;

    private final PackedReader in;
    private final PackedWriter out = new PackedWriter();
    private final FieldCopier fields;
    private final int format;
    private boolean isSchedule;

    SnapshotConverter(byte[] snapshot) {
        this.in = new PackedReader(snapshot);
        this.fields = new FieldCopier(in, out);
        this.format = in.oneByte();
    }

    byte[] convert() {
        if (format < OLDEST || format >= TARGET) {
            throw new IllegalArgumentException("no release has written snapshots of format " + format);
        }
        out.oneByte(TARGET);
        submission();
        growth();
        workers();
        tasks();
        failures();
        life();
        waits();
        String pause = replay();
        out.unsigned(FormatVersion.CURRENT).signed(MessageAttributes.pausedMillis(pause));
        if (isSchedule) {
            // Runs could overlap. No run waits, the previous one was regular, and none is known to have passed or been
            // dropped.
            out.text(Schedule.Overlap.ALLOW.name());
            fields.empty(5);
            out.oneByte(1);
            fields.empty(3);
        }
        // No call was reset.
        fields.empty(2);
        return out.toBytes();
    }

    private void submission() {
        fields.copy("uuuu");
        fields.list("B");
        fields.copy("lu");
        fields.optional("bbbbbsul");
        fields.copy("bbtuu");
        fields.list("B");
    }

    private void growth() {
        if (format < WITH_GROWTH) {
            fields.empty(2);
            return;
        }
        for (int left = fields.count(); left > 0; left--) {
            fields.copy("uBu");
            fields.copy(
                    switch (fields.oneByte()) {
                        case RETURNED -> "";
                        case DECIDED -> "s";
                        default -> "llu";
                    });
        }
        fields.list("uuutF");
    }

    /** An empty id announces a gap in the numbers. */
    private void workers() {
        for (int left = fields.count(); left > 0; left--) {
            if (fields.text().isEmpty()) {
                left -= fields.count();
                fields.copy("t");
            }
            fields.copy("tbu");
        }
    }

    private void tasks() {
        fields.copy("BBIIIIIII");
        fields.repeat(fields.ints(), "sss");
        fields.copy("IIsuuuuuuu");
    }

    private void failures() {
        int task = (int) in.signed();
        long attempt = in.signed();
        out.signed(task).signed(attempt);
        String node = fields.text();
        Failure first = fields.oneByte() == 1 ? FailureCodec.read(in) : null;
        if (first != null) {
            FailureCodec.write(out, first);
        }
        codeAndDeaths();
        if (format >= WITH_ALL_FAILURES) {
            fields.repeat(fields.ints(), "utF");
            fields.copy("uu");
        } else if (first != null) {
            FailureCodec.write(out.ints(new int[] {task}).unsigned(attempt).text(node), first);
            fields.empty(2);
        } else {
            fields.empty(3);
        }
    }

    private void codeAndDeaths() {
        if (format < WITH_DEATHS) {
            fields.empty(2);
            return;
        }
        fields.list("ul");
        for (int left = fields.ints(); left > 0; left--) {
            fields.list("uutu");
        }
    }

    private void life() {
        out.fixedLong(format >= WITH_LIFE ? in.fixedLong() : 0);
        if (format >= WITH_LIFE && !in.atEnd()) {
            fields.list("su");
        } else {
            fields.empty(1);
        }
    }

    /** The values had no times of arrival. Those that tasks hold count as the earliest, and the others keep the order of their list. */
    private void waits() {
        if (format < WITH_WAITS) {
            fields.empty(7);
            return;
        }
        fields.list("us");
        for (int left = fields.count(); left > 0; left--) {
            value(fields.count());
        }
        for (int signal = 0, count = fields.count(); signal < count; signal++) {
            fields.copy("t");
            value(Integer.MAX_VALUE + 1L + signal);
        }
        fields.empty(1);
        for (int left = fields.count(); left > 0; left--) {
            fields.copy("l");
            fields.empty(1);
        }
        isSchedule = fields.optional("ttBssbt");
        fields.optional("st");
    }

    private void value(long arrival) {
        fields.copy("Bus");
        if (format >= WITH_REPLAY) {
            fields.list("t");
        } else {
            fields.empty(1);
        }
        fields.empty(1);
        out.unsigned(arrival);
    }

    /** Returns the message of the graph's pause. */
    private String replay() {
        if (format < WITH_REPLAY) {
            // The marks of calls, retries, clean-ups, exposed values, replaced code, contained failures, the pause and
            // recalls.
            fields.empty(4 + 1 + 5 + 1 + 2 + 1 + 1 + 1);
            return "";
        }
        fields.list("us");
        fields.copy("II");
        fields.list("uL");
        List<Long> dueMillis = retries();
        cleanUps();
        fields.list("tB");
        fields.copy("tu");
        fields.list("uutF");
        if (in.atEnd()) {
            out.text("");
            dueMillis.forEach(out::signed);
            fields.empty(1);
            return "";
        }
        String pause = fields.text();
        fields.repeat(dueMillis.size(), "s");
        fields.list("uu");
        return pause;
    }

    private List<Long> retries() {
        List<Long> dueMillis = new ArrayList<>();
        for (int left = fields.count(); left > 0; left--) {
            fields.copy("uu");
            dueMillis.add(in.signed());
            out.signed(dueMillis.getLast()).text(in.text());
        }
        return dueMillis;
    }

    /** The bits of a byte tell whether a reason and two sets of tasks follow. */
    private void cleanUps() {
        fields.copy("IIII");
        int parts = fields.oneByte();
        fields.repeat(parts & 1, "t");
        fields.repeat(Integer.bitCount(parts & 6), "I");
    }
}
