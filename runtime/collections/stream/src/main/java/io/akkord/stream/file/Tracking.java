package io.akkord.stream.file;

import io.akkord.stream.connect.Range;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Finds the file of each known split. The content must match, but that is not enough, because two deliveries can be equal. The name,
 * the inode or the traces of a rotation must also connect the two. Candidates come from indexes, so the cost is linear.
 */
final class Tracking {

    /** Thousands of files with one header may be replaced at once. A file is compared only with the newest of them. */
    private static final int MOST_CANDIDATES = 32;

    /** A known split. It is missing if an earlier survey has not found it either. */
    record Known(Range last, Memo memo, boolean isMissing) {
        String split() {
            return last.split();
        }

        boolean isUnreadCopy() {
            return !memo.original().isEmpty() && last.to() == 0;
        }
    }

    private interface Keys {
        List<?> of(LogFile file) throws IOException;
    }

    private interface Evidence {
        boolean connects(Known known, LogFile file) throws IOException;
    }

    private final Map<String, LogFile> files = new TreeMap<>();
    private final Map<String, Known> orphans = new LinkedHashMap<>();
    private final Map<LogFile, Known> owners = new HashMap<>();
    private final Set<String> inodes = new HashSet<>();
    private final List<Known> displaced = new ArrayList<>();

    Tracking(List<Known> splits, List<LogFile> listed, boolean followsMoves) throws IOException {
        listed.forEach(file -> files.put(file.name(), file));
        listed.forEach(file -> inodes.add(file.stamp().inode()));
        splits.forEach(known -> orphans.put(known.split(), known));
        match(Memo::name, file -> List.of(file.name()), (known, file) -> !known.isMissing() && hasInode(known, file));
        if (followsMoves) {
            match(memo -> memo.stamp().inode(), file -> List.of(file.stamp().inode()), this::isRenamed);
        }
        match(Memo::name, file -> List.of(file.name()), (known, file) -> true);
        if (followsMoves) {
            match(Memo::name, file -> FileNames.beforeSuffix(file.name()), (known, file) -> true);
            matchByContent();
            adoptShortCopies();
            dropSpentCopies();
        }
    }

    Optional<Known> ownerOf(LogFile file) {
        return Optional.ofNullable(owners.get(file));
    }

    /** The splits whose files have disappeared since the last survey. */
    List<Known> vanished() {
        return orphans.values().stream().filter(known -> !known.isMissing()).toList();
    }

    /** The splits of copies whose files now continue their originals. */
    List<Known> displaced() {
        return displaced;
    }

    /** Whether another file has the name that the split had. */
    boolean isReplaced(Known known) {
        LogFile file = files.get(known.memo().name());
        return file != null && !known.equals(owners.get(file));
    }

    boolean isTruncated(Known known) {
        return isReplaced(known)
                && hasInode(known, Objects.requireNonNull(files.get(known.memo().name())));
    }

    private static boolean hasInode(Known known, LogFile file) {
        return known.memo().stamp().inode().equals(file.stamp().inode());
    }

    private static boolean hasTime(Known known, LogFile file) {
        return known.memo().stamp().version().equals(file.stamp().version());
    }

    /** A file system soon gives the inode of a deleted file to a new one. */
    private boolean isRenamed(Known known, LogFile file) {
        return hasTime(known, file)
                || (!known.isMissing()
                        && !file.stamp().inode().isEmpty()
                        && file.stamp().size() > known.memo().stamp().size());
    }

    /** A log may have been copied, truncated and then renamed, so that nothing has its name for the moment. */
    private boolean isRotatedLog(Known known, LogFile file) {
        return known.memo().name().endsWith(".log")
                && (FileNames.beforeRotation(file.name()).contains(known.memo().name())
                        || (!hasInode(known, file)
                                && inodes.contains(known.memo().stamp().inode())));
    }

    /** Looks for the same content first, and then for content that has grown. */
    private void matchByContent() throws IOException {
        orphans.values().removeIf(Known::isMissing);
        Evidence isRotated = (known, file) -> isReplaced(known)
                || isRotatedLog(known, file)
                || known.memo().kind() == Memo.Kind.GROWN
                || known.memo().content().tailSum() == Fingerprint.UNKNOWN
                || (file.isCompressed()
                        && known.memo().stamp().size() == known.memo().content().length());
        match(Memo::content, file -> file.damage().isEmpty() ? List.of(file.fingerprint()) : List.of(), isRotated);
        Set<Integer> lengths = vanished().stream()
                .map(known -> known.memo().content().headBytes())
                .collect(Collectors.toSet());
        Keys heads = file -> {
            byte[] head = file.damage().isEmpty() ? file.head() : new byte[0];
            return lengths.stream()
                    .filter(length -> length <= head.length)
                    .map(length -> Fingerprint.checksum(head, length))
                    .toList();
        };
        match(memo -> memo.content().headSum(), heads, isRotated);
    }

    /** Lines that are written between the copying and the truncation of a log are not in the copy. */
    private void adoptShortCopies() {
        for (LogFile file : files.values()) {
            Known copy = owners.get(file);
            Known original = copy != null && copy.isUnreadCopy()
                    ? orphans.get(copy.memo().original())
                    : null;
            if (copy != null
                    && original != null
                    && isTruncated(original)
                    && copy.memo().stamp().size() == file.stamp().size()) {
                claim(original, file);
            }
        }
    }

    /** A copy is no loss if it disappears in the rotation of its original, for example because it was compressed. */
    private void dropSpentCopies() {
        Set<String> rotated = owners.entrySet().stream()
                .filter(owner -> !hasInode(owner.getValue(), owner.getKey()))
                .map(owner -> owner.getValue().split())
                .collect(Collectors.toSet());
        for (Known copy : vanished()) {
            if (copy.isUnreadCopy() && rotated.contains(copy.memo().original())) {
                orphans.remove(copy.split());
                displaced.add(copy);
            }
        }
    }

    private void match(Function<Memo, Object> key, Keys keys, Evidence evidence) throws IOException {
        Map<Object, List<Known>> index =
                orphans.values().stream().collect(Collectors.groupingBy(known -> key.apply(known.memo())));
        Comparator<Known> likeliestFirst = Comparator.comparing(Known::isMissing)
                .thenComparing(known -> known.memo().stamp().version(), Comparator.reverseOrder());
        index.values().forEach(equal -> equal.sort(likeliestFirst));
        for (LogFile file : files.values()) {
            Known owner = owners.get(file);
            if (orphans.isEmpty() || (owner != null && !owner.isUnreadCopy())) {
                continue;
            }
            List<Known> candidates = new ArrayList<>();
            keys.of(file)
                    .forEach(each -> index.getOrDefault(each, List.of()).stream()
                            .filter(known -> orphans.containsKey(known.split()))
                            .limit(MOST_CANDIDATES)
                            .forEach(candidates::add));
            candidates.sort(Comparator.comparing(Known::isUnreadCopy));
            for (Known known : candidates) {
                if ((owner == null || (!known.isUnreadCopy() && !known.isMissing()))
                        && evidence.connects(known, file)
                        && known.memo().isFoundIn(file)) {
                    claim(known, file);
                    break;
                }
            }
        }
    }

    private void claim(Known known, LogFile file) {
        orphans.remove(known.split());
        Optional.ofNullable(owners.put(file, known)).ifPresent(displaced::add);
    }
}
