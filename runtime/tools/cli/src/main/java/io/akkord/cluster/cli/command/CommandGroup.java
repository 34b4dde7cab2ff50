package io.akkord.cluster.cli.command;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.ServiceLoader;
import java.util.function.Supplier;
import picocli.CommandLine;

/**
 * A command with commands below it, each made only when a command line names it or when all of them are wanted, such as for
 * help. Making one reads its class by reflection: doing that for all of them took a quarter of a start. Not safe for use by
 * several threads.
 */
public final class CommandGroup {

    private final Object command;
    private final Map<String, Supplier<?>> members = new LinkedHashMap<>();

    private CommandGroup(Object command) {
        this.command = command;
    }

    /** A group without members; {@code command} has picocli's annotation. */
    public static CommandGroup of(Object command) {
        return new CommandGroup(command);
    }

    /**
     * Adds a member.
     *
     * @param member makes an object with picocli's annotation, or a group
     */
    public CommandGroup add(String name, Supplier<?> member) {
        members.put(name, member);
        return this;
    }

    /** Adds the members that other modules have for this place: see {@link CommandContribution#group}. */
    public CommandGroup addContributions(CommandContext context, String group) {
        return addContributions(context, group, List.of());
    }

    /** As {@link #addContributions(CommandContext, String)}, and lets the member that the first word names preload. The search ends there, as it would open every jar. */
    public CommandGroup addContributions(CommandContext context, String group, List<String> words) {
        for (CommandContribution contribution : ServiceLoader.load(CommandContribution.class)) {
            if (contribution.group().equals(group)) {
                add(contribution.name(), () -> contribution.command(context));
                if (words.indexOf(contribution.name()) == 0) {
                    contribution.preload(words);
                    break;
                }
            }
        }
        return this;
    }

    /** The command line of the group with all members, and theirs. */
    public CommandLine all() {
        return line(List.of());
    }

    /** The command line of the group with what these words need: the member that the first of them names, or else all. */
    public CommandLine line(List<String> words) {
        CommandLine line = new CommandLine(command);
        Supplier<?> named = words.isEmpty() ? null : members.get(words.getFirst());
        if (named != null) {
            add(line, words.getFirst(), named, words.subList(1, words.size()));
        } else {
            members.forEach((name, member) -> add(line, name, member, List.of()));
        }
        return line;
    }

    private static void add(CommandLine line, String name, Supplier<?> member, List<String> words) {
        Object made = member.get();
        line.addSubcommand(name, made instanceof CommandGroup group ? group.line(words) : made);
    }
}
