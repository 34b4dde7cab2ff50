package io.akkord.table.internal.source.sql;

import io.akkord.table.internal.engine.Binding;
import io.akkord.table.internal.engine.Workspace;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** What follows CREATE MACRO: a name and one or more overloads. */
public record MacroText(String name, List<Overload> overloads) {
    private static final String SELECT = "SELECT ";

    /** The engine's plans write these as operators. */
    private static final Set<String> MAY_BE_HIDDEN = Set.of("add", "subtract", "multiply", "divide");

    /**
     * @param parameters with their parentheses
     * @param query the body of a table macro, or a query that selects the body of a scalar one
     */
    public record Overload(String parameters, boolean isTable, String query) {
        /** Returns the overload as SQL, with a query whose files have been replaced. */
        public String withQuery(String resolved) {
            return parameters + " AS " + (isTable ? "TABLE (" + resolved : "(" + resolved.substring(SELECT.length()))
                    + ")";
        }
    }

    public static MacroText parse(String definition) {
        SqlTokens tokens = new SqlTokens(definition);
        List<Overload> overloads = new ArrayList<>();
        int end = 0;
        do {
            int open = end + 1;
            int as = tokens.after(open);
            boolean isTable = tokens.is(as + 1, "table");
            int body = as + (isTable ? 2 : 1);
            end = endOfBody(tokens, body, isTable);
            if (!tokens.is(open, "(") || !tokens.is(as, "as") || end <= body || tokens.is(end, ")")) {
                throw new TableException(
                        "a macro is NAME(PARAMETERS) AS EXPRESSION, or NAME(PARAMETERS) AS TABLE QUERY,"
                                + " but this is: " + definition);
            }
            // The engine's parser checks only the body for further statements.
            if (tokens.text(open, as).contains(";")) {
                throw new TableException(
                        "the parameters of a macro cannot contain a semicolon; write chr(59) in a default value");
            }
            refuseParametersOfFiles(tokens, open, end);
            overloads.add(
                    new Overload(tokens.text(open, as), isTable, (isTable ? "" : SELECT) + tokens.text(body, end)));
        } while (end < tokens.size());
        return new MacroText(tokens.name(0), List.copyOf(overloads));
    }

    private static int endOfBody(SqlTokens tokens, int body, boolean isTable) {
        int end = tokens.find(body, ",");
        while (isTable && tokens.is(end, ",") && !startsTableOverload(tokens, end + 1)) {
            end = tokens.find(end + 1, ",");
        }
        return end;
    }

    private static boolean startsTableOverload(SqlTokens tokens, int at) {
        return tokens.is(at, "(") && tokens.is(tokens.after(at), "as") && tokens.is(tokens.after(at) + 1, "table");
    }

    /** Files are found when the macro is defined, and a parameter would be taken for the text of its name. */
    private static void refuseParametersOfFiles(SqlTokens tokens, int open, int end) {
        Set<String> parameters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        for (int at = open; tokens.is(at, "(", ",") && !tokens.is(at + 1, ")"); at = tokens.find(at + 1, ",")) {
            parameters.add(tokens.name(at + 1));
        }
        for (int call = open; call < end; call++) {
            int close = tokens.is(call + 1, "(") && FileFinder.takesFiles(tokens.name(call))
                    ? tokens.after(call + 1)
                    : call;
            for (int at = call + 2; at < close; at++) {
                if (parameters.contains(tokens.name(at))
                        && !tokens.text(at, at + 1).startsWith("'")
                        && !tokens.is(at + 1, "=", ":")) {
                    throw new TableException("the parameter " + tokens.name(at) + " cannot be an argument of "
                            + tokens.name(call) + "; read a pattern with filename = true, and filter by that column");
                }
            }
        }
    }

    /** For workers. A plan calls functions that its query does not name, and a macro must not replace these. */
    public static boolean check(String name, List<Binding> bindings) throws SQLException, IOException {
        String folded = name.toLowerCase(Locale.ROOT);
        try (Workspace workspace = Workspace.forPlanning()) {
            if (!MAY_BE_HIDDEN.contains(folded)
                    && !workspace
                            .query("SELECT 1 FROM duckdb_functions() WHERE function_name = ?", row -> true, folded)
                            .isEmpty()) {
                throw new TableException(name + " is a built-in function; give the macro another name");
            }
            for (Binding binding : bindings) {
                binding.bind(workspace);
            }
        }
        return true;
    }
}
