package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.TableFacts;
import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.staging.ColumnBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the formats that fit a column, by striking out each one that cannot read one of its values. A column of a given type may
 * have bad values, so there the notations that fail least often remain.
 */
public final class ColumnGuess {
    private static final int LOOKED_AT = 32;
    private static final int SPACING = 13;
    private static final int DOUBLE_DIGITS = 17;
    /** A notation is ruled out if it fails so many times as often as the best one. */
    private static final int CLEAR_RATIO = 3;

    /** A value, and its file and row. */
    record Witness(String place, String value) {
        @Override
        public String toString() {
            return ColumnNames.quoted(value) + " (" + place + ")";
        }
    }

    private record Candidate(CellFormat format, CellReader reader) {}

    private final List<Candidate> all;
    private final long[] misses;
    private final List<Candidate> left = new ArrayList<>();
    private final Set<Long> numberShapes = new HashSet<>();
    private final ColumnBuffer scratch = new ColumnBuffer();
    private final ValueCounter counter = new ValueCounter();
    private final DigitGroups groups = new DigitGroups();
    private final NumbersInText asText = new NumbersInText();
    private final boolean isGiven;
    private boolean isNumeric;
    private long values;
    private int likeValues;
    private Witness lastDecisive = new Witness("", "");
    private Witness notNeutral = lastDecisive;
    private @Nullable Witness notANumber;
    private @Nullable Witness rounded;

    ColumnGuess(List<CellFormat> formats) {
        formats.forEach(format -> left.add(new Candidate(format, format.reader())));
        all = List.copyOf(left);
        misses = new long[all.size()];
        isGiven = formats.isEmpty() || formats.getFirst().isGiven();
    }

    /** @param place names the file and the row */
    public void add(byte[] text, int from, int to, Supplier<String> place) {
        counter.add(text, from, to);
        if (!isGiven && (values < LOOKED_AT || values % SPACING == 0)) {
            asText.add(Cells.text(text, from, to));
        }
        if (values++ < LOOKED_AT && Cells.resemblesValue(Cells.text(text, from, to))) {
            likeValues++;
        }
        if (left.isEmpty()) {
            return;
        }
        groups.add(text, from, to);
        if (isNumeric && hasKnownShape(text, from, to)) {
            return;
        }
        boolean wasNeutral = left.getFirst().format.convention() == Convention.NEUTRAL;
        scratch.clear();
        if (isGiven
                ? countMisses(text, from, to)
                : left.removeIf(candidate -> !candidate.reader.read(text, from, to, scratch))) {
            lastDecisive = new Witness(place.get(), Cells.text(text, from, to));
            notNeutral = wasNeutral ? lastDecisive : notNeutral;
            isNumeric =
                    left.stream().allMatch(candidate -> candidate.format.type().isNumber());
        }
        if (notANumber == null && to - from == 3 && Cells.isWord(text, from, to, "nan")) {
            notANumber = new Witness(place.get(), Cells.text(text, from, to));
        }
        if (rounded == null && isNumeric && !isGiven && significantDigits(text, from, to) > DOUBLE_DIGITS) {
            rounded = new Witness(place.get(), Cells.text(text, from, to));
        }
    }

    /** Returns whether the value has changed the formats that are left. One that no format reads says nothing about the notation. */
    private boolean countMisses(byte[] text, int from, int to) {
        int[] missed = IntStream.range(0, all.size())
                .filter(i -> all.size() > 1 && !all.get(i).reader.read(text, from, to, scratch))
                .toArray();
        if (missed.length == 0 || missed.length == all.size()) {
            return false;
        }
        IntStream.of(missed).forEach(i -> misses[i]++);
        long least = LongStream.of(misses).min().orElseThrow();
        List<Candidate> before = List.copyOf(left);
        left.clear();
        IntStream.range(0, all.size())
                .filter(i -> misses[i] == least
                        || (misses[i] < CLEAR_RATIO * least && all.get(i).format.convention() != Convention.NEUTRAL))
                .forEach(i -> left.add(all.get(i)));
        return !left.equals(before);
    }

    /** Whether no other type than text fits the values so far. */
    public boolean isText() {
        return left.isEmpty();
    }

    /** The type of the values so far, if they are numbers or dates that would be compared wrongly as text. */
    public Optional<CellType> typeUnlikeText() {
        CellFormat first = formats().getFirst();
        return !groups.areAddresses() && (first.type().isNumber() || first.convention() != Convention.NEUTRAL)
                ? Optional.of(first.type())
                : Optional.empty();
    }

    /** Whether an option has settled the type. */
    public boolean isGiven() {
        return isGiven;
    }

    DigitGroups groups() {
        return groups;
    }

    /** The last value that has ruled out a format. */
    Witness lastDecisive() {
        return lastDecisive;
    }

    Optional<Witness> notANumber() {
        return Optional.ofNullable(notANumber);
    }

    /** The first number with more digits than a double keeps. */
    Optional<Witness> rounded() {
        return Optional.ofNullable(rounded);
    }

    private static int significantDigits(byte[] text, int from, int to) {
        int digits = 0;
        int significant = 0;
        for (int i = from; i < to && text[i] <= '9'; i++) {
            digits += text[i] > '0' || (text[i] == '0' && digits > 0) ? 1 : 0;
            significant = text[i] > '0' ? digits : significant;
        }
        return significant;
    }

    public TableFacts.Statistics statistics(long rows) {
        return counter.statistics(formats().getFirst().type(), rows);
    }

    /** Those that fit, the preferred one first. A given type stays even if it does not fit: reading says where. */
    List<CellFormat> formats() {
        if (left.isEmpty() || isUnknown()) {
            return List.of(CellFormat.TEXT);
        }
        return left.stream().map(Candidate::format).toList();
    }

    /** Whether it is text only because no value was seen. */
    public boolean isUnknown() {
        return values == 0 && !isGiven;
    }

    /** The first value that needs a convention. */
    Witness notNeutral() {
        return notNeutral;
    }

    /** What made text of a column that looks like numbers or dates. */
    Optional<Witness> spoiler() {
        return left.isEmpty() && !isGiven && (2L * likeValues >= Math.min(values, LOOKED_AT) || asText.misleads())
                ? Optional.of(lastDecisive)
                : Optional.empty();
    }

    /** Whether its values would be sorted wrongly as text. */
    boolean misleadsAsText() {
        return asText.misleads();
    }

    /** Short numbers that differ only in their digits, leading zeros aside, fit the same formats. */
    private boolean hasKnownShape(byte[] text, int from, int to) {
        long shape = 0;
        for (int i = from; i < to; i++) {
            if (i - from == 15 || text[i] < '+' || text[i] > '9') {
                return false;
            }
            boolean isAnyDigit = text[i] > '0' || (text[i] == '0' && i - from > 1);
            shape = 8 * shape + (isAnyDigit ? 7 : text[i] - '*');
        }
        return !isGiven && !numberShapes.add(shape);
    }
}
