package io.akkord.table.internal.source.file;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Distributes items over partitions of about equal size, and keeps their order. */
public final class PartitionPacking {
    /** However small they are: each file must be opened. */
    private static final int FILES_A_PARTITION = 128;

    private PartitionPacking() {}

    /** As few groups as keep them near {@code limit} in size; none is empty. */
    public static <T> List<List<T>> pack(List<T> all, ToLongFunction<T> size, long limit) {
        double total = all.stream().mapToDouble(size::applyAsLong).sum();
        double even = total / Math.max(1, Math.ceil(total / limit));
        Map<Long, List<T>> groups = new LinkedHashMap<>();
        double before = 0;
        for (T next : all) {
            double own = (double) size.applyAsLong(next);
            groups.computeIfAbsent((long) ((before + own / 2) / even), group -> new ArrayList<>())
                    .add(next);
            before += own;
        }
        return groups.values().stream().map(List::copyOf).toList();
    }

    /** As {@link #pack}, but at least one group, and none of very many files. */
    public static <T> List<List<T>> packFiles(List<T> all, ToLongFunction<T> size, long limit) {
        return all.isEmpty()
                ? List.of(List.of())
                : pack(all, file -> Math.max(size.applyAsLong(file), limit / FILES_A_PARTITION), limit);
    }
}
