package io.akkord.table.internal.delta;

import io.akkord.table.internal.engine.Workspace;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Joins small files. Files that were written after each other stay together, so that their statistics remain useful. */
public final class Compaction {
    private static final int MOST_FILES = 1_000;

    private Compaction() {}

    /** Returns the groups of files that are each to become one file. */
    public static List<List<LoggedFile>> groups(DeltaWrite write, long fileBytes) throws IOException, SQLException {
        Map<Map<String, String>, List<LoggedFile>> partitions = new LinkedHashMap<>();
        try (Workspace workspace = Workspace.open()) {
            new TableAtVersion(write.openLog(), write.version(), workspace)
                            .files(file -> file.bytes() < fileBytes / 2
                                    || file.deletions().isPresent())
                            .stream()
                            .sorted(Comparator.comparingLong(LoggedFile::modified)
                                    .thenComparing(LoggedFile::path))
                            .forEach(file -> partitions
                                    .computeIfAbsent(file.partitionValues(), any -> new ArrayList<>())
                                    .add(file.withoutStatistics()));
        }
        return partitions.values().stream()
                .flatMap(files -> pack(files, fileBytes).stream())
                .filter(group ->
                        group.size() > 1 || group.getFirst().deletions().isPresent())
                .toList();
    }

    private static List<List<LoggedFile>> pack(List<LoggedFile> files, long fileBytes) {
        List<List<LoggedFile>> groups = new ArrayList<>();
        int from = 0;
        long bytes = 0;
        for (int i = 0; i < files.size(); i++) {
            if (i > from && (bytes + files.get(i).bytes() > fileBytes || i - from == MOST_FILES)) {
                groups.add(List.copyOf(files.subList(from, i)));
                from = i;
                bytes = 0;
            }
            bytes += files.get(i).bytes();
        }
        groups.add(List.copyOf(files.subList(from, files.size())));
        return groups;
    }

    public static List<LoggedFile> join(DataFileSink sink, List<LoggedFile> group, int number)
            throws IOException, SQLException {
        try (Workspace workspace = Workspace.open()) {
            String rows = FileScan.ofTable(sink.write(), sink.table()).of(group).open(workspace, any -> true);
            return sink.take(workspace, rows, workspace.describe(rows), number);
        }
    }
}
