package io.akkord.learn;

import io.akkord.storage.internal.testkit.PythonScript;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/** The Python libraries that read models, as an oracle. */
public final class Python {
    private Python() {}

    /** The lines that a script of {@code src/test/python} prints. The test is left out where Python or a library is missing. */
    public static List<String> run(String script, Object... arguments) throws InterruptedException {
        return new PythonScript("AKKORD_PYTHON", Assumptions::abort).run(script, arguments);
    }
}
