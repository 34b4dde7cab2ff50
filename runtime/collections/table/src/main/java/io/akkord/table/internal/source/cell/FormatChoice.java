package io.akkord.table.internal.source.cell;

import io.akkord.table.internal.source.file.ColumnNames;
import io.akkord.table.internal.source.file.DriftedTypes;
import io.akkord.table.schema.TableException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Chooses the format of each column. Where two conventions fit one, the other columns decide, or else the user must. */
public final class FormatChoice {
    private final Set<Convention> proven = EnumSet.noneOf(Convention.class);
    private final Set<Convention> provenByFractions = EnumSet.noneOf(Convention.class);
    private final Typing typing;
    private final boolean isPointUsual;
    private final List<String> guesses = new ArrayList<>();
    private final List<String> unknown = new ArrayList<>();

    /** @param isPointUsual whether {@code 1.234} has a decimal point in such files, if nothing speaks against it */
    public FormatChoice(Typing typing, Collection<ColumnGuess> columns, boolean isPointUsual) {
        this.typing = typing;
        this.isPointUsual = isPointUsual;
        for (ColumnGuess column : columns) {
            Convention first = column.formats().getFirst().convention();
            if (with(first.opposite(), column).isEmpty()
                    && !isWhole(column.formats().getFirst())) {
                provenByFractions.add(first);
            }
        }
        proven.addAll(provenByFractions);
        for (ColumnGuess column : columns) {
            CellFormat first = column.formats().getFirst();
            if (with(first.convention().opposite(), column).isEmpty() && !hasFalseGroups(first, column)) {
                proven.add(first.convention());
            }
        }
    }

    public CellFormat choose(String name, ColumnGuess column) {
        String shown = "column " + ColumnNames.quoted(name);
        if (hasFalseGroups(column.formats().getFirst(), column)) {
            guesses.add(
                    shown + " is text, because the marks in " + column.notNeutral() + " hardly separate thousands here"
                            + (column.groups().areAddresses() ? "" : DriftedTypes.NUMBERS_AS_TEXT)
                            + "; to override, set types");
            return CellFormat.TEXT;
        }
        CellFormat chosen = chooseNotation(name, column);
        if (isWhole(chosen) && isGuessed(chosen) && column.groups().mayBeLists()) {
            requireNoLists(name, chosen, column);
        }
        if (chosen.type().kind() == CellType.Kind.FLOATING) {
            column.notANumber()
                    .ifPresent(value -> guesses.add(shown + " has " + value
                            + ", which is not null and makes sums and means NaN; to override, set"
                            + " nullstr for CSV, or filter by isnan"));
            column.rounded()
                    .ifPresent(value -> guesses.add(
                            shown + " is DOUBLE, which rounds " + value + "; to override, set types to a DECIMAL"));
        }
        return chosen;
    }

    /** Points and commas also stand in lists and versions. Spaces and apostrophes do not, so they are only reported. */
    private void requireNoLists(String name, CellFormat chosen, ColumnGuess column) {
        String quoted = ColumnNames.quoted(name);
        if (chosen.convention() != Convention.NEUTRAL) {
            throw new TableException(
                    "%s, column %s: %s is ambiguous; set types = {%s: 'VARCHAR'} for lists or codes, or %s for numbers"
                            .formatted(
                                    column.notNeutral().place(),
                                    quoted,
                                    ColumnNames.quoted(column.notNeutral().value()),
                                    quoted,
                                    chosen.convention().option));
        }
        guesses.add("column " + quoted + " has groups of digits like " + column.lastDecisive()
                + ", which are read as numbers; to override, set types");
    }

    /** Whether the values are addresses, or their only reading as numbers contradicts the fractions of other columns. */
    private boolean hasFalseGroups(CellFormat format, ColumnGuess column) {
        Convention opposite = format.convention().opposite();
        boolean isContradicted = with(opposite, column).isEmpty()
                && provenByFractions.contains(opposite)
                && !provenByFractions.contains(format.convention());
        return isWhole(format)
                && !format.isGiven()
                && (column.groups().areAddresses() || (isGuessed(format) && isContradicted));
    }

    private boolean isGuessed(CellFormat format) {
        return !format.isGiven() && !typing.conventions().contains(format.convention());
    }

    private static boolean isWhole(CellFormat format) {
        CellType type = format.type();
        return type.isNumber() && type.kind() != CellType.Kind.FLOATING && type.scale() == 0;
    }

    private CellFormat chooseNotation(String name, ColumnGuess column) {
        CellFormat first = column.formats().getFirst();
        String shown = "column " + ColumnNames.quoted(name);
        column.spoiler()
                .ifPresent(value -> guesses.add(shown + " is text because of " + value
                        + (column.misleadsAsText() ? DriftedTypes.NUMBERS_AS_TEXT : "") + "; to override, set types"));
        if (column.isUnknown()) {
            unknown.add(name);
        }
        if (first.convention() == Convention.NEUTRAL) {
            boolean mayHaveFractions = first.type().kind() == CellType.Kind.FLOATING
                    || first.type().scale() > 0;
            return mayHaveFractions
                    ? settled(first.type(), true)
                            .flatMap(convention -> with(convention, column))
                            .orElse(first)
                    : first;
        }
        boolean isAmbiguous = with(first.convention().opposite(), column).isPresent();
        CellFormat chosen = !isAmbiguous
                ? first
                : settled(first.type(), column.notNeutral().value().contains("."))
                        .flatMap(convention -> with(convention, column))
                        .orElseThrow(() -> ambiguous(shown, column.notNeutral(), first.convention()));
        Convention convention = chosen.convention();
        if (!typing.conventions().contains(convention)
                && (isAmbiguous
                        || convention != Convention.DECIMAL_POINT
                        || chosen.type().kind() == CellType.Kind.INTEGER)) {
            guesses.add("%s has values like %s, in the notation with %s; to override, set %s"
                    .formatted(shown, column.notNeutral(), convention.meaning, convention.opposite().option));
        }
        return chosen;
    }

    /** Of the choices so far, a line for each that may surprise. */
    public List<String> guesses() {
        String withoutValues = "no sampled row has a value in " + ColumnNames.shown(unknown)
                + ", which is read as text; to override, set types or sample_size";
        return Stream.concat(guesses.stream(), unknown.isEmpty() ? Stream.empty() : Stream.of(withoutValues))
                .toList();
    }

    private Optional<Convention> settled(CellType type, boolean hasPoint) {
        List<Convention> likely = type.conventions().stream()
                .filter(convention -> proven.contains(convention)
                        || (convention == Convention.DECIMAL_POINT && isPointUsual && hasPoint))
                .toList();
        return likely.size() == 1 ? Optional.of(likely.getFirst()) : Optional.empty();
    }

    private static Optional<CellFormat> with(Convention convention, ColumnGuess column) {
        return column.formats().stream()
                .filter(format -> format.convention() == convention)
                .findFirst();
    }

    private static TableException ambiguous(String column, ColumnGuess.Witness witness, Convention one) {
        return new TableException(witness.place() + ", " + column + ": " + one.question(witness.value()));
    }
}
