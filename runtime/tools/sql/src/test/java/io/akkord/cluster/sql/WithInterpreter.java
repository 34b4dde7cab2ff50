package io.akkord.cluster.sql;

import io.akkord.api.Session;
import io.akkord.cluster.cli.output.Terminal;
import io.akkord.cluster.temporary.TemporarySessions;
import io.akkord.table.internal.source.sql.SqlScript;
import io.akkord.table.schema.OutputFormat;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** The command's session, and a terminal that keeps what is written. */
abstract class WithInterpreter {
    private final ByteArrayOutputStream data = new ByteArrayOutputStream();
    private final ByteArrayOutputStream messages = new ByteArrayOutputStream();
    private final Session session = TemporarySessions.direct();

    final Terminal terminal = new Terminal(
            new PrintStream(data, true, StandardCharsets.UTF_8),
            new PrintStream(messages, true, StandardCharsets.UTF_8),
            false,
            false);

    @TempDir
    Path folder;

    @AfterEach
    void closeSession() {
        session.close();
    }

    /** Prints CSV. */
    Interpreter interpreter(String... values) {
        return new Interpreter(
                session, List.of(values), new ResultWriter(terminal, Optional.of(OutputFormat.CSV), 0, false));
    }

    /** What a script prints; in it, {@code ./} is the test's folder. */
    List<String> run(String script, String... values) {
        data.reset();
        SqlScript.statements(script.replace("./", folder + "/")).forEach(interpreter(values)::run);
        return data();
    }

    List<String> data() {
        return data.toString(StandardCharsets.UTF_8).lines().toList();
    }

    String messages() {
        return messages.toString(StandardCharsets.UTF_8);
    }
}
