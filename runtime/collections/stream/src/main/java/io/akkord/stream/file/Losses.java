package io.akkord.stream.file;

import io.akkord.stream.file.Tracking.Known;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the changes of a folder by which lines were, or may have been, lost, doubled or cut in two. Each is found only once. */
record Losses(Folder folder, Tracking tracking, List<Known> known, Collection<Split> splits) {

    private static final String RENAME = "; rotate the log by renaming it";

    /** @param canBeAccepted whether the stream has a way to continue. If not, only a line that was cut is reported */
    List<String> find(List<Split> changed, boolean canBeAccepted) throws IOException {
        List<String> losses = new ArrayList<>();
        for (Split split : changed) {
            Known before = tracking.ownerOf(split.file()).orElse(null);
            if (before != null) {
                continuedLine(before, split).or(() -> redelivery(before, split)).ifPresent(losses::add);
            }
            if (canBeAccepted) {
                (before == null ? unexplainedHole(split) : incompleteCopy(before, split)).ifPresent(losses::add);
            }
        }
        if (canBeAccepted && !tracking.vanished().isEmpty()) {
            Map<Fingerprint, Split> read = new HashMap<>();
            splits.stream()
                    .filter(split -> split.from() > 0 && !split.file().isRemote())
                    .forEach(split -> read.put(split.memo().content(), split));
            tracking.vanished().forEach(gone -> untracedRotation(gone, read).ifPresent(losses::add));
        }
        return losses;
    }

    private static Optional<String> continuedLine(Known before, Split split) throws IOException {
        Fingerprint content = split.memo().content();
        if (split.from() != before.memo().content().length()
                || split.from() >= content.length()
                || new LineBounds(split.file(), content.start()).isBoundary(split.from())) {
            return Optional.empty();
        }
        return Optional.of("the last line of " + split.file().url()
                + " had no line end and was read as a record, but was then continued at byte " + split.from()
                + ", so its rest would become a second record; make the writer flush whole lines");
    }

    private static Optional<String> redelivery(Known before, Split split) {
        boolean isInDoubt = before.isMissing()
                && split.from() > 0
                && split.from() == before.last().end()
                && split.file().name().equals(before.memo().name())
                && !split.file().stamp().version().equals(before.memo().stamp().version());
        return Optional.of(split.file().url())
                .filter(url -> isInDoubt)
                .map(url -> url + " was read and removed, and has reappeared with the same first " + split.from()
                        + " bytes, which would be skipped; if it is a new delivery, give it a new name");
    }

    private Optional<String> incompleteCopy(Known before, Split split) throws IOException {
        Fingerprint content = split.memo().content();
        if (split.end() < before.last().end()) {
            return Optional.of(folder.describe(before.last()) + " was truncated, and its copy "
                    + split.file().name() + " lacks the bytes " + split.end() + " to "
                    + before.last().end() + RENAME);
        }
        if (tracking.isTruncated(before)
                && !split.file().isCompressed()
                && split.memo().ready() < content.length()) {
            return Optional.of(folder.describe(before.last()) + " was copied to "
                    + split.file().name() + " and truncated in the middle of a line, which would become two records"
                    + RENAME);
        }
        return Optional.empty();
    }

    /** The zeros at the start of a truncated file tell how long it was. */
    private Optional<String> unexplainedHole(Split split) {
        long hole = split.memo().content().start();
        if (hole == 0
                || known.isEmpty()
                || !split.memo().original().isEmpty()
                || known.stream().anyMatch(other -> other.last().end() == hole)
                || splits.stream().anyMatch(other -> other.end() == hole)) {
            return Optional.empty();
        }
        return Optional.of(split.file().url() + " was truncated at " + hole
                + " bytes, and no file in the folder has the last of them" + RENAME);
    }

    /** The stream itself reports a split that vanishes while it has lag. */
    private Optional<String> untracedRotation(Known gone, Map<Fingerprint, Split> read) {
        Split twin = read.get(gone.memo().content());
        if (twin != null && gone.last().to() > 0 && tracking.isTruncated(gone)) {
            return Optional.of(folder.describe(gone.last()) + " was truncated, and "
                    + twin.file().name() + " has its former content. If that is a copy, its lines were read twice"
                    + RENAME);
        }
        if (gone.memo().kind() == Memo.Kind.GROWN
                && tracking.isReplaced(gone)
                && gone.last().to() == gone.last().end()) {
            return Optional.of(folder.describe(gone.last()) + " was rotated or truncated, and any lines after byte "
                    + gone.last().to() + " were not read; keep rotated files in the folder, under names that match "
                    + folder.glob());
        }
        return Optional.empty();
    }
}
