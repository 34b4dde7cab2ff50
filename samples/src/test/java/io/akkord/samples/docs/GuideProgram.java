package io.akkord.samples.docs;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the Java code of a page into classes. CONTRIBUTING.md states the rules for authors. */
record GuideProgram(Page page) {

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)(?:^<!-- (compile only|from \\S+) -->\n+)?^```(java|kotlin|output)\n(.*?)^```$");
    private static final Pattern TABLE = Pattern.compile("(?m)^\\|[^|]*\\| Akkord \\|.*\n((?:\\|.*\n)+)");
    private static final Pattern PUBLIC_CLASS = Pattern.compile("(?m)^public (?:final )?class (\\w+)");
    private static final Pattern PRINTED = Pattern.compile("// prints (.*)");

    /** A fenced block, with the instruction in the comment above it, which may be empty. */
    record Block(String instruction, String language, String text) {

        /** Returns the path of the tested file that this block quotes. */
        Optional<String> origin() {
            return Optional.of(instruction).filter(it -> it.startsWith("from ")).map(it -> it.substring(5));
        }

        Optional<String> publicClass() {
            return Page.found(PUBLIC_CLASS, text).findFirst();
        }

        boolean runs() {
            return instruction.isEmpty();
        }

        boolean isCompiled() {
            return language.equals("java") && origin().isEmpty();
        }
    }

    List<Block> blocks() {
        return BLOCK.matcher(page.text())
                .results()
                .map(it -> new Block(it.group(1) == null ? "" : it.group(1), it.group(2), it.group(3)))
                .toList();
    }

    /** Returns the source of each class by its qualified name. */
    Map<String, String> sources() {
        Map<String, String> sources = new HashMap<>();
        Snippets snippets = new Snippets();
        compiled()
                .forEach(block -> block.publicClass()
                        .ifPresentOrElse(
                                name -> sources.put(qualified(name), inOwnPackage(block.text())),
                                () -> snippets.add(block.text(), block.runs())));
        snippets.add(tableCells(), true);
        sources.put(qualified("Guide"), snippets.source(packageName(), "Guide"));
        return sources;
    }

    /** Returns the classes to run, in order: first the snippets, and then the complete programs. */
    Stream<String> entryPoints() {
        Stream<String> programs = compiled()
                .filter(block -> block.runs() && block.text().contains(" void main("))
                .flatMap(block -> block.publicClass().stream());
        return Stream.concat(Stream.of("Guide"), programs).map(this::qualified);
    }

    /** Returns the lines that the page says its code prints. */
    Stream<String> promised() {
        return blocks().stream()
                .filter(Block::runs)
                .flatMap(block ->
                        block.language().equals("output") ? block.text().lines() : Page.found(PRINTED, block.text()));
    }

    String packageName() {
        return page.file().toString().replaceAll("^.*docs|\\W", "");
    }

    private Stream<Block> compiled() {
        return blocks().stream().filter(Block::isCompiled);
    }

    private String qualified(String name) {
        return packageName() + "." + name;
    }

    private String inOwnPackage(String source) {
        return "package " + packageName() + ";" + source.replaceFirst("(?m)^package .*;", "");
    }

    /** The expressions in a column with the heading "Akkord" are evaluated, and those that give tasks are computed. */
    private String tableCells() {
        return """
                static void cell(Session akkord, Runnable statement) { statement.run(); }
                static void cell(Session akkord, java.util.function.Supplier<Object> expression) {
                    if (expression.get() instanceof Task<?> task) akkord.compute(task);
                }

                """
                + Page.found(TABLE, page.text())
                        .flatMap(String::lines)
                        .flatMap(row -> Page.found(Page.SPAN, row.split("\\|")[2]))
                        .map(expression -> "cell(akkord, () -> " + expression + ");")
                        .collect(Collectors.joining("\n"));
    }
}
