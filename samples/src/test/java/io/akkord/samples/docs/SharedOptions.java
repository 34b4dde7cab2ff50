package io.akkord.samples.docs;

import io.akkord.cluster.cli.AllCommands;
import java.lang.reflect.Member;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The groups of options that a page describes once for all of its commands. The first command with a group supplies the
 * descriptions, and a command that describes an option differently keeps that option in its own table.
 */
final class SharedOptions {

    /** The name of each group, by the class that declares its options. */
    private static final Map<String, String> GROUPS = Map.of(
            "ClusterOptions", "Client",
            "ConnectionOptions", "Connection",
            "GrowingCommand", "Crash",
            "JournalOptions", "Journal",
            "ListFilter", "Filter",
            "NodeOptions", "Node",
            "ResultOptions", "Result",
            "RunOptions", "Output",
            "ScaleCommand", "Scaler");

    private final Map<String, List<String>> rows = new TreeMap<>();

    SharedOptions(Stream<CommandSpec> commands) {
        commands.forEach(command -> groups(command).forEach(rows::putIfAbsent));
    }

    Stream<OptionSpec> ownOptions(CommandSpec command) {
        return options(command)
                .filter(option -> !rows.getOrDefault(group(option), List.of()).contains(CommandPages.row(option)));
    }

    String links(CommandSpec command) {
        List<String> links = groups(command).keySet().stream()
                .map(group -> group.toLowerCase(Locale.ROOT))
                .map(group -> "[" + group + "](#" + group + "-options)")
                .toList();
        return links.isEmpty() ? "" : "\nShared options: " + String.join(", ", links) + ".\n";
    }

    String sections() {
        return "\n## Shared options\n\nWhere a command's own table describes one of these options, that description applies.\n"
                + rows.entrySet().stream()
                        .map(group -> "\n### " + group.getKey() + " options\n\n"
                                + CommandPages.table("Option", group.getValue().stream()))
                        .collect(Collectors.joining());
    }

    private static Map<String, List<String>> groups(CommandSpec command) {
        return options(command)
                .filter(option -> !group(option).isEmpty())
                .collect(Collectors.groupingBy(
                        SharedOptions::group,
                        TreeMap::new,
                        Collectors.mapping(CommandPages::row, Collectors.toList())));
    }

    private static Stream<OptionSpec> options(CommandSpec command) {
        return command.options().stream().filter(option -> !option.hidden() && !AllCommands.isOfAll(option));
    }

    /** Returns an empty name for an option of no group. */
    private static String group(OptionSpec option) {
        return option.userObject() instanceof Member member
                ? GROUPS.getOrDefault(member.getDeclaringClass().getSimpleName(), "")
                : "";
    }
}
