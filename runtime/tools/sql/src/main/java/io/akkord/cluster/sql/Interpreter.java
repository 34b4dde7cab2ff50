package io.akkord.cluster.sql;

import io.akkord.api.Session;
import io.akkord.api.SettingsException;
import io.akkord.table.Tables;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.internal.statement.SqlSession;
import io.akkord.table.internal.statement.StatementResult;
import io.akkord.table.schema.TableException;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs statements with the values of the command line, and prints or writes their results. */
final class Interpreter implements AutoCloseable {

    private static final Pattern FRACTION = Pattern.compile("[-+]?\\d{0,19}\\.\\d{1,19}");

    private final SqlSession statements;
    private final List<String> values;
    private final ResultWriter writer;

    Interpreter(Session session, List<String> values, ResultWriter writer) {
        this.statements = new SqlSession(Tables.in(session).onGuess(writer.guesses()));
        this.values = values;
        this.writer = writer;
    }

    static void requireValues(List<Integer> placeholders, List<String> values) {
        for (int each : placeholders) {
            if (each >= values.size()) {
                throw new SettingsException("{" + each
                        + "} has no value; pass one --value for each placeholder, in order, starting with {0}");
            }
        }
    }

    /** @throws TableException with a message that a terminal can show, whatever data it cites */
    void run(String statement) {
        try {
            carryOut(statement);
        } catch (TableException | IOException | IllegalArgumentException failed) {
            throw ResultWriter.printable(failed);
        }
    }

    private void carryOut(String statement) throws IOException {
        requireValues(SqlScript.placeholders(statement), values);
        StatementResult result = statements.execute(
                statement,
                values.stream().<@Nullable Object>map(Interpreter::typed).toList());
        if (result instanceof StatementResult.OfRows rows) {
            writer.print(rows.table());
        } else if (result instanceof StatementResult.OfPlan plan) {
            writer.print(plan.text());
        } else if (result instanceof StatementResult.ToWrite copy) {
            writer.write(copy.writer(), copy.file());
        } else if (result instanceof StatementResult.ToCommit commit) {
            writer.remark(commit.change().get());
        }
    }

    /** The engine converts a text to the type of what it is compared with, and would round 9.5 beside whole numbers. */
    private static Object typed(String value) {
        return FRACTION.matcher(value).matches() ? new BigDecimal(value) : value;
    }

    @Override
    public void close() {
        statements.close();
    }
}
