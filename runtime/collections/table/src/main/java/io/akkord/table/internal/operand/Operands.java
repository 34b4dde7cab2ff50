package io.akkord.table.internal.operand;

import com.fasterxml.jackson.databind.JsonNode;
import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.plan.syntax.Dialect;
import io.akkord.table.internal.plan.syntax.NotDistributable;
import io.akkord.table.internal.value.Parameter;
import io.akkord.table.schema.Column;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Adapts the queries of one plan, which are given in the order in which they read each other. Most of them stay as they are. */
public final class Operands {
    private final Syntax syntax;
    private final DatabaseTexts texts;
    private final List<Parameter> fineTimes;

    public Operands(Dialect dialect, List<Binding> bindings) {
        Map<String, Parameter> parameters = bindings.stream()
                .filter(Parameter.class::isInstance)
                .map(Parameter.class::cast)
                .distinct()
                .collect(Collectors.toMap(Parameter::name, parameter -> parameter));
        this.syntax = new Syntax(dialect, parameters);
        this.texts = new DatabaseTexts(syntax);
        this.fineTimes =
                parameters.values().stream().filter(Parameter::hasNanoseconds).toList();
    }

    /** Notes the columns of a source that is not read through {@link DatabaseTexts#select}. */
    public void addSource(List<Column> columns) {
        texts.addOthers(columns);
    }

    /** Notes a query of {@link DatabaseTexts#select}. */
    public void addFetched(String select) {
        texts.addFetched(syntax.dialect().parse(select));
    }

    public String adapt(String select) {
        boolean hasFineTime = fineTimes.stream().anyMatch(time -> select.contains(time.name()));
        if (!hasFineTime && !texts.isNeeded()) {
            return select;
        }
        JsonNode written;
        try {
            written = syntax.dialect().parse(select);
        } catch (NotDistributable unreadable) {
            // The engine says what is wrong with it when it is planned.
            return select;
        }
        JsonNode adapted = texts.isNeeded() ? texts.rewrite(written) : written;
        adapted = hasFineTime ? new FineTimes(syntax).rewrite(adapted) : adapted;
        return adapted.equals(written) ? select : syntax.dialect().printQuery(adapted);
    }
}
