package io.akkord.samples.docs;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Generates the reference of the command line from its help texts. */
final class CommandPages {

    private static final Set<String> SAMPLES = Set.of("demo", "run", "run-workflow");

    /** These commands and their subcommands get one line each on the page for developers. */
    private static final Set<String> FOR_DEVELOPERS = Set.of(
            "akkord bench",
            "akkord chaos",
            "akkord journal lab",
            "akkord run drill",
            "akkord run endurance",
            "akkord run failover",
            "akkord simulate exhaustive",
            "akkord simulate leases",
            "akkord simulate mutants",
            "akkord simulate run",
            "akkord simulate sharing",
            "akkord simulate soak",
            "akkord simulate streams",
            "akkord warm-up");

    /** An option, a setting or an environment variable, with the value that is assigned to it. */
    private static final String CODE =
            "(?<![\\w-])(?:--[a-z][\\w-]*|akkord(?:\\.[a-z][a-z-]*+)++(?!\\.?[\\w*])|[A-Z]+_[A-Z_]+)"
                    + "(?:=[^\\s|]*[\\w*]| \\d+(?![\\w.,]\\d)\\b)?";

    private static final Pattern CODE_OR_MARKUP = Pattern.compile("(`[^`]*`)|(" + CODE + ")|[*<|\\[\\\\]");

    private static final String NOTICE =
            "<!-- Generated from the help texts by CommandPagesTest. CONTRIBUTING.md explains how to update it. -->\n";

    private static final String COMMANDS = """
            # Commands

            The `akkord` command starts nodes, submits programs, runs SQL queries, and inspects graphs and journals. Call it as
            `./akkord` in a source checkout and as `bin/akkord` in an unpacked archive. The [sample commands](sample-commands.md) and
            the [developer commands](../development/developer-commands.md) have their own pages.

            %s
            ## Options of every command

            %s
            ## Exit codes

            %s""";

    private static final String SAMPLE_COMMANDS = """
            # Sample commands

            These commands run the demo and the sample programs, which the server archive does not include. They have the same
            common options and exit codes as the [other commands](commands.md).

            %s""";

    private static final String DEVELOPER_COMMANDS = """
            # Developer commands

            These commands test and measure Akkord itself. Add `--help` to see what a command checks and which options it has.
            [Simulation](simulation.md), [chaos tests](chaos.md) and [Performance](../performance.md) explain how to use them.

            %s
            """;

    private CommandPages() {}

    /** Returns the text of each page by its path below {@code docs}. */
    static Map<String, String> of(CommandSpec root) {
        Map<Boolean, List<CommandSpec>> groups =
                forUsers(root).collect(Collectors.partitioningBy(command -> SAMPLES.contains(command.name())));
        String exitCodes = table(
                "Code",
                root.usageMessage().exitCodeList().entrySet().stream()
                        .map(code -> row(code.getKey().strip(), prose(code.getValue()))));
        String options = table("Option", root.options().stream().map(CommandPages::row));
        Stream<String> summaries =
                forDevelopers(root).map(command -> row("`" + command.qualifiedName() + "`", summary(command)));
        return Map.of(
                "reference/commands.md",
                page(COMMANDS.formatted(index(groups.get(false)), options, exitCodes), groups.get(false)),
                "reference/sample-commands.md",
                page(SAMPLE_COMMANDS.formatted(index(groups.get(true))), groups.get(true)),
                "development/developer-commands.md",
                DEVELOPER_COMMANDS.formatted(table("Command", summaries)) + NOTICE);
    }

    private static String page(String introduction, List<CommandSpec> commands) {
        SharedOptions shared = new SharedOptions(commands.stream().flatMap(CommandPages::withSubcommands));
        return introduction + sections(commands.stream(), "##", shared) + shared.sections() + "\n" + NOTICE;
    }

    private static String index(List<CommandSpec> commands) {
        return table(
                "Command",
                commands.stream()
                        .map(command -> row(
                                "[" + command.name() + "](#" + command.qualifiedName("-") + ")", summary(command))));
    }

    private static String summary(CommandSpec command) {
        return prose(command.usageMessage().description()[0]);
    }

    private static String sections(Stream<CommandSpec> commands, String level, SharedOptions shared) {
        return commands.map(command -> section(command, level, shared) + sections(forUsers(command), "###", shared))
                .collect(Collectors.joining());
    }

    private static String section(CommandSpec command, String level, SharedOptions shared) {
        List<ArgSpec> arguments = Stream.<ArgSpec>concat(
                        command.positionalParameters().stream().filter(parameter -> !parameter.hidden()),
                        shared.ownOptions(command))
                .toList();
        command.usageMessage().abbreviateSynopsis(true).autoWidth(false).width(200);
        String synopsis = new CommandLine.Help(command, CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .synopsis(0)
                .strip();
        return "\n" + level + " " + command.qualifiedName() + "\n\n```text\n" + synopsis + "\n```\n"
                + paragraphs(command.usageMessage().description())
                + (arguments.isEmpty()
                        ? ""
                        : "\n" + table("Argument", arguments.stream().map(CommandPages::row)))
                + shared.links(command)
                + paragraphs(command.usageMessage().footer());
    }

    /** An indented line of a help text is an example. */
    private static String paragraphs(String... lines) {
        return Stream.of(lines)
                .flatMap(line -> Stream.of(line.split("%n|\n")))
                .filter(line -> !line.isBlank())
                .map(line ->
                        line.startsWith("  ") ? "\n```text\n" + line.strip() + "\n```\n" : "\n" + prose(line) + "\n")
                .collect(Collectors.joining())
                .replace("```\n\n```text\n", "");
    }

    static String row(ArgSpec argument) {
        String name = argument instanceof OptionSpec option
                ? String.join("`, `", option.names()) + (option.arity().max() == 0 ? "" : " " + label(option))
                : label(argument);
        boolean isRequired = argument.isOption() && argument.required() && argument.group() == null;
        return row(
                "`" + name.replace("|", "/") + "`",
                prose(String.join(" ", argument.description())) + (isRequired ? " This option is required." : ""));
    }

    private static String label(ArgSpec argument) {
        String label = argument.paramLabel();
        return label.startsWith("<")
                ? label.replaceAll("[<>]", "")
                        .replaceAll("(?<=[a-z])(?=[A-Z])", "_")
                        .toUpperCase(Locale.ROOT)
                : label;
    }

    private static String row(String name, String description) {
        return "| " + name + " | " + description + " |\n";
    }

    static String table(String heading, Stream<String> rows) {
        return row(heading, "Description") + "|---|---|\n" + rows.collect(Collectors.joining());
    }

    private static String prose(String help) {
        String text = help.replace("%n", " ")
                .replace("%%", "%")
                .replaceAll("\\s+", " ")
                .strip();
        return CODE_OR_MARKUP.matcher(text).replaceAll(found -> {
            if (found.group(1) != null) {
                return "$1";
            }
            if (found.group(2) != null) {
                return "`$2`";
            }
            return found.group().equals("<") ? "&lt;" : Matcher.quoteReplacement("\\" + found.group());
        });
    }

    private static Stream<CommandSpec> withSubcommands(CommandSpec command) {
        return Stream.concat(Stream.of(command), forUsers(command).flatMap(CommandPages::withSubcommands));
    }

    private static Stream<CommandSpec> forUsers(CommandSpec command) {
        return visible(command).filter(below -> !FOR_DEVELOPERS.contains(below.qualifiedName()));
    }

    private static Stream<CommandSpec> forDevelopers(CommandSpec command) {
        if (!FOR_DEVELOPERS.contains(command.qualifiedName())) {
            return subcommands(command).flatMap(CommandPages::forDevelopers);
        }
        return visible(command).findAny().isPresent() ? visible(command) : Stream.of(command);
    }

    private static Stream<CommandSpec> visible(CommandSpec command) {
        return subcommands(command).filter(below -> !below.usageMessage().hidden());
    }

    private static Stream<CommandSpec> subcommands(CommandSpec command) {
        return command.subcommands().values().stream()
                .distinct()
                .map(CommandLine::getCommandSpec)
                .filter(below -> !below.helpCommand());
    }
}
