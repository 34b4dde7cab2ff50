package io.akkord.cluster.check;

import io.akkord.cluster.settings.NodePlan;
import io.akkord.cluster.settings.Role;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Knows which processes read a setting. One that is not listed here matters to all of them. */
enum SettingReaders {
    COORDINATORS(
            "coordinators",
            "coordinator",
            "pools",
            "journal",
            "code",
            "storage.journal",
            "storage.snapshots",
            "storage.checkpoint-rate",
            "access.users",
            "access.unnamed",
            "access.audit"),
    WORKERS("workers", "worker", "allow", "files", "storage.spill"),
    BOTH(
            "coordinators and workers",
            "allow-code",
            "storage",
            "worker.orphan-after",
            "worker.orphan-timeout",
            "worker.leave-timeout",
            "worker.interrupt-grace",
            "coordinator.lease"),
    MEMBERS("nodes", "join", "http", "measurements"),
    CLIENTS("commands and programs that connect", "access.token-file"),
    PROGRAMS("local sessions", "local");

    private final String words;
    private final List<String> sections;

    SettingReaders(String words, String... sections) {
        this.words = words;
        this.sections = List.of(sections);
    }

    /** Returns the readers of the setting itself, or else those of its nearest section. */
    static Optional<SettingReaders> of(String path) {
        return Stream.iterate(path, each -> each.contains("."), each -> each.substring(0, each.lastIndexOf('.')))
                .flatMap(each -> Stream.of(values())
                        .filter(readers -> readers.sections.contains(each.substring("akkord.".length()))))
                .findFirst();
    }

    boolean include(NodePlan plan, IgnoredSettings.Use use) {
        boolean isProgram = use == IgnoredSettings.Use.PROGRAM;
        return switch (this) {
            case COORDINATORS -> plan.is(Role.COORDINATOR);
            case WORKERS -> plan.is(Role.WORKER) || isProgram;
            case BOTH -> plan.is(Role.COORDINATOR) || plan.is(Role.WORKER);
            case MEMBERS -> use != IgnoredSettings.Use.CLIENT;
            case CLIENTS -> use == IgnoredSettings.Use.CLIENT;
            case PROGRAMS -> isProgram;
        };
    }

    String words() {
        return words;
    }
}
