package io.akkord.table.internal.value;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/** A value of the program in a query: the text of the query only names a variable. */
public record Parameter(String type, String text) implements Binding {
    private static final int FIRST_YEAR_WITH_NANOS = 1678;
    private static final int LAST_YEAR_WITH_NANOS = 2261;

    public static Parameter of(Object value) {
        if (value instanceof Collection<?> elements && elements.stream().allMatch(Objects::isNull)) {
            return new Parameter("\"NULL\"[]", new ArrayList<>(elements).toString());
        }
        SqlType type = TypeInference.of(Object.class, List.of(value));
        return new Parameter(type.toString(), ToEngine.text(value, type));
    }

    /** What stands for the value in a query. */
    public String sql() {
        return "getvariable('" + name() + "')";
    }

    /** Whether this is a single time with more than six decimal places. */
    public boolean hasNanoseconds() {
        return type.matches("TIME\\w*_NS");
    }

    /** Whether this is a time with nanoseconds in a year that its type lacks. The planner decides what becomes of it. */
    public boolean exceedsItsType() {
        if (!hasNanoseconds() || type.equals("TIME_NS")) {
            return false;
        }
        int year = Integer.parseInt(text, 0, text.indexOf('-', 1), 10);
        return year < FIRST_YEAR_WITH_NANOS || year > LAST_YEAR_WITH_NANOS;
    }

    public String name() {
        return Names.ofContent("v", type + " " + text);
    }

    @Override
    public void bind(Workspace workspace) throws SQLException {
        SqlType held = exceedsItsType() ? SqlType.VARCHAR : SqlType.parse(type);
        workspace.execute("SET VARIABLE " + name() + " = " + ToEngine.parsed("?", held), text);
    }
}
