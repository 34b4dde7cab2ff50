package io.akkord.storage.internal.testkit;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Runs a script of {@code src/test/python}, so that other people's libraries write or read a test's files. */
public final class PythonScript {
    private static final int LACKS_A_LIBRARY = 77;
    private static final String RUNNER = """
            import os, runpy, sys
            sys.argv = sys.argv[1:]
            try:
                runpy.run_path(sys.argv[0], run_name="__main__")
            except ModuleNotFoundError as missing:
                print(missing)
                sys.exit(%d)
            # Arrow's threads may abort an interpreter that shuts down normally.
            sys.stdout.flush()
            os._exit(0)
            """.formatted(LACKS_A_LIBRARY);

    private final String variable;
    private final Function<String, List<String>> skip;

    /**
     * @param variable of the environment that names the interpreter; without it, {@code python3} is used
     * @param skip is given the reason if Python or a library is missing, and aborts the test
     */
    public PythonScript(String variable, Function<String, List<String>> skip) {
        this.variable = variable;
        this.skip = skip;
    }

    /** Returns the lines that the script prints. */
    public List<String> run(String script, Object... arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(List.of(
                System.getenv().getOrDefault(variable, "python3"),
                "-X",
                "utf8",
                "-c",
                RUNNER,
                "src/test/python/" + script));
        Stream.of(arguments).map(Object::toString).forEach(command::add);
        Process process;
        try {
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
        } catch (IOException none) {
            return skip.apply(none.getMessage() + "; set " + variable + " to a Python");
        }
        List<String> lines = process.inputReader(StandardCharsets.UTF_8).lines().toList();
        return switch (process.waitFor()) {
            case 0 -> lines;
            case LACKS_A_LIBRARY ->
                skip.apply(String.join(" ", lines) + "; set " + variable + " to a Python that has it");
            default ->
                throw new AssertionError(
                        script + " has ended with the exit code " + process.exitValue() + ": " + lines);
        };
    }
}
