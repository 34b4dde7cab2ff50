package io.akkord.samples.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;

/** Collects snippets into one class. Declarations become its members, and statements go into its method {@code run}. */
final class Snippets {

    private static final Pattern IMPORT = Pattern.compile("(?m)^(import .*;)$");
    private static final Pattern DECLARATION =
            Pattern.compile("(?://.*\n|@.*\n)*(?:public |sealed )*(?:static|record|enum|interface) ");

    private static final String FRAME = """
            package %s;
            %s
            import io.akkord.*; import io.akkord.api.*;
            import java.io.*; import java.nio.file.*; import java.time.*; import java.util.*; import java.util.stream.*;
            public class %s {
            %s
            public static void run(Session akkord) throws Exception {
            %s
            }
            }
            """;

    private final StringBuilder imports = new StringBuilder();
    private final StringBuilder members = new StringBuilder();
    private final StringBuilder statements = new StringBuilder();

    void add(String snippet, boolean runs) {
        Page.found(IMPORT, snippet).forEach(imports::append);
        StringBuilder body = new StringBuilder();
        for (String paragraph : IMPORT.matcher(snippet).replaceAll("").strip().split("\n\n(?=\\S)")) {
            (DECLARATION.matcher(paragraph).lookingAt() ? members : body).append(paragraph + "\n");
        }
        if (runs) {
            statements.append(body);
        } else if (body.indexOf("Session akkord") >= 0) {
            members.append("static void unused%d() throws Exception {%n%s}%n".formatted(members.length(), body));
        } else {
            statements.append("if (false) {\n" + body + "}\n");
        }
    }

    String source(String packageName, String className) {
        return FRAME.formatted(packageName, imports, className, members, statements);
    }

    /** Compiles the sources, whose keys are qualified class names, into the directory. */
    static void assertCompile(Map<String, String> sources, Path directory) throws IOException {
        List<String> arguments = new ArrayList<>(
                List.of("-proc:none", "-encoding", "UTF-8", "-cp", System.getProperty("java.class.path")));
        for (Map.Entry<String, String> source : sources.entrySet()) {
            Path file = directory.resolve(source.getKey().replace('.', '/') + ".java");
            Files.createDirectories(file.getParent());
            arguments.add(Files.writeString(file, source.getValue()).toString());
        }
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int code = ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new));
        assertThat(code).as(errors.toString(StandardCharsets.UTF_8)).isZero();
    }
}
