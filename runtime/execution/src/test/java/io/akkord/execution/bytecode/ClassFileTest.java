package io.akkord.execution.bytecode;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClassFileTest {

    private static final Pattern FIELD = Pattern.compile("(get|put)(?:static|field) .*// Field (?:\\S+\\.)?(\\S+):");

    /** One instruction that is taken for longer or shorter than it is would hide a variable. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "java.util.regex.Pattern",
                "java.math.BigDecimal",
                "java.util.GregorianCalendar",
                "java.util.concurrent.ConcurrentHashMap",
                "java.lang.Math"
            })
    void itFindsTheUsesOfFieldsThatJavapShows(String name) throws IOException {
        StringWriter shown = new StringWriter();
        ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(new PrintWriter(shown), new PrintWriter(shown), "-p", "-c", name);
        List<String> expected = FIELD.matcher(shown.toString())
                .results()
                .map(found -> found.group(1) + " " + found.group(2))
                .toList();

        assertThat(ClassFile.of(getClass().getClassLoader(), name).uses(method -> true).stream()
                        .filter(use -> use.kind() != ClassFile.Kind.CALL)
                        .map(use -> (use.kind() == ClassFile.Kind.READ ? "get " : "put ") + use.name()))
                .isNotEmpty()
                .isEqualTo(expected);
    }
}
