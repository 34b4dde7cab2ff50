package io.akkord.samples.docs;

import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The code of a guide as a program: its methods and records in a class, and all else in that one's method {@code run}. Behind that come
 * the expressions in columns that are headed "Akkord"; those that give tasks are computed.
 */
record GuideProgram(Page page) {

    private static final Pattern BLOCK = Pattern.compile("(?ms)^```java\n(.*?)^```$");
    private static final Pattern TABLE = Pattern.compile("(?m)^\\|[^|]*\\| Akkord \\|.*\n((?:\\|.*\n)+)");

    private static final Pattern IMPORT = Pattern.compile("(?m)^(import .*;)$");
    private static final Pattern PRINTED = Pattern.compile("// prints (.*)");

    private static final String FRAME =
            """
            package %s;
            %s
            import io.akkord.*; import io.akkord.api.*;
            import java.io.*; import java.nio.file.*; import java.time.*; import java.util.*; import java.util.stream.*;
            public class Guide {
            %s
            public static void run(Session akkord) throws Exception {
            %s
            %s
            }
            static void cell(Session akkord, Runnable statement) { statement.run(); }
            static void cell(Session akkord, java.util.function.Supplier<Object> expression) {
                if (expression.get() instanceof Task<?> task) akkord.compute(task);
            }
            }
            """;

    String packageName() {
        return page.file().getFileName().toString().replaceAll("\\W", "");
    }

    String source() {
        Map<Boolean, String> code = Page.found(BLOCK, page.text())
                .map(block -> IMPORT.matcher(block).replaceAll("").strip())
                .flatMap(block -> Stream.of(block.split("\n\n(?=\\S)")))
                .collect(Collectors.partitioningBy(
                        paragraph -> paragraph.matches("(?s)(static|record) .*"), Collectors.joining("\n")));
        String cells = Page.found(TABLE, page.text())
                .flatMap(String::lines)
                .flatMap(row -> Page.found(Page.SPAN, row.split("\\|")[2]))
                .map(expression -> "cell(akkord, () -> " + expression + ");")
                .collect(Collectors.joining("\n"));
        String imports = Page.found(IMPORT, page.text()).collect(Collectors.joining("\n"));
        return FRAME.formatted(packageName(), imports, code.get(true), code.get(false), cells);
    }

    /** The lines that the page says it prints. */
    Stream<String> promised() {
        return Page.found(PRINTED, page.text());
    }
}
