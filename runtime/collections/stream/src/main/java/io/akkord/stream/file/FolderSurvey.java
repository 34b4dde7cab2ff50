package io.akkord.stream.file;

import io.akkord.api.internal.Surroundings;
import io.akkord.storage.Storage;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.file.LineBounds.LastLine;
import io.akkord.stream.file.Memo.Kind;
import io.akkord.stream.file.Tracking.Known;
import io.akkord.stream.internal.source.SourceSurvey;
import io.akkord.stream.internal.source.SourceUse;
import io.akkord.stream.internal.source.UntimedSurvey;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One look at a folder, which decides what to read next. It opens only files that have changed. For one thread. */
final class FolderSurvey {

    /** Each batch decompresses a file from its start, so it takes more of it. */
    private static final int COMPRESSED_SHARES = 16;

    /** If the order of reading does not matter, so many files share a batch, and so can be read in parallel. */
    private static final int MOST_AT_ONCE = 32;

    private static final int MOST_LOOKS = 5;
    private static final long LEAST_BATCH_BYTES = 1024;

    /** A file that ends at a multiple of this size was probably cut off by its writer's buffer. */
    static final int BUFFER_BYTES = 4096;

    private static final long SHORT_REST_MILLIS = 10_000;
    private static final long COPY_REST_MILLIS = 30_000;
    private static final long LONG_REST_MILLIS = 600_000;

    private final Folder folder;
    private final Source.Survey survey;
    private final boolean isTimed;
    private final long now;
    private final FolderListing listing;
    private final List<Known> known = new ArrayList<>();
    private final Map<String, Known> placeholders = new TreeMap<>();
    private final Map<LogFile, Split> splits = new LinkedHashMap<>();
    private final List<Split> changed = new ArrayList<>();

    FolderSurvey(Folder folder, Source.Survey survey) {
        this.folder = folder;
        this.survey = survey;
        this.isTimed = !(survey instanceof UntimedSurvey);
        this.now = survey.now().toEpochMilli();
        this.listing = new FolderListing(
                folder,
                isTimed || namesDepth(),
                SourceUse.of(survey).map(SourceUse::outputFolders).orElse(List.of()));
        for (Range last : survey.last().values()) {
            Known split = new Known(last, Memo.of(last), survey.isMissing(last.split()));
            if (split.memo().kind() == Kind.BROKEN) {
                placeholders.put(split.split(), split);
            } else if (split.memo().kind() != Kind.VOID) {
                known.add(split);
            }
        }
    }

    private List<LogFile> files() throws IOException {
        Optional<Charset> charset = folder.charset();
        return listing.files().stream().map(file -> file.in(charset)).toList();
    }

    List<Range> ranges() throws IOException {
        List<LogFile> files = files();
        Tracking tracking = track(files);
        // A listing can miss a file during a rotation, so a file is only gone once the names stay the same.
        for (int look = 1; look < MOST_LOOKS && !tracking.vanished().isEmpty(); look++) {
            Set<String> before = names(files);
            files = files();
            tracking = track(files);
            if (before.equals(names(files)) && before.equals(names(files()))) {
                break;
            }
        }
        tracking.displaced().forEach(copy -> placeholders.put(copy.split(), copy));
        Map<LogFile, String> fresh = new HashMap<>();
        for (LogFile file : files) {
            Known owner = tracking.ownerOf(file).orElse(null);
            if (owner != null && !isInDoubt(owner, file)) {
                follow(owner, file);
            } else if (file.stamp().size() > 0) {
                fresh.put(file, owner == null ? Surroundings.uniqueId().toString() : owner.split());
            }
        }
        admit(fresh);
        List<String> losses = new Losses(folder, tracking, known, splits.values()).find(changed, isTimed);
        List<Range> ranges = cut();
        for (Split split : changed) {
            FileLines.requireInPlace(folder, split.file(), split.memo());
        }
        losses.forEach(survey::lost);
        reportIdle();
        return ranges;
    }

    private static Set<String> names(List<LogFile> files) {
        return files.stream().map(LogFile::name).collect(Collectors.toSet());
    }

    private Tracking track(List<LogFile> files) throws IOException {
        return new Tracking(known, files, !Storage.isUrl(folder.path()));
    }

    private boolean namesDepth() {
        return folder.glob().contains("/") || folder.glob().contains("**");
    }

    /** A possible copy that has grown is compared again. */
    private static boolean isInDoubt(Known owner, LogFile file) throws IOException {
        return owner.isUnreadCopy()
                && !owner.memo().describes(file)
                && file.length() != owner.memo().content().length();
    }

    private void follow(Known owner, LogFile file) throws IOException {
        Memo old = owner.memo();
        long from = owner.last().to();
        if (owner.isUnreadCopy() && (old.kind() == Kind.COPY || now < old.dueMillis())) {
            Memo memo =
                    new Memo(file.name(), file.stamp(), old.content(), old.kind(), 0, old.dueMillis(), old.original());
            splits.put(file, new Split(owner.split(), file, memo, 0));
        } else if (old.describes(file) && !owner.isUnreadCopy() && isTimed == (old.dueMillis() != Memo.UNTIMED)) {
            splits.put(file, new Split(owner.split(), file, old, from));
        } else {
            if (owner.isUnreadCopy()) {
                reportCopy(file, old.original());
            }
            long start = old.content().start();
            Fingerprint content = start > 0 ? Fingerprint.of(file, start) : file.fingerprint();
            Kind kind =
                    old.kind() == Kind.NEW && content.length() > old.content().length() ? Kind.GROWN : old.kind();
            add(new Split(
                    owner.split(),
                    file,
                    examine(file, content, file.name().equals(old.name()) ? kind : Kind.CLOSED),
                    from));
        }
    }

    private void reportCopy(LogFile file, String originalSplit) {
        known.stream()
                .filter(each -> each.split().equals(originalSplit))
                .findFirst()
                .ifPresent(original ->
                        SourceSurvey.copies(survey, file.url(), original.memo().name(), false));
    }

    /** Decides how long a last line without a line end is waited for. */
    private Memo examine(LogFile file, Fingerprint content, Kind kind) throws IOException {
        MediaFormat.refuse(file);
        if (file.isCompressed() || file.isRemote()) {
            return new Memo(file.name(), file.stamp(), content, Kind.CLOSED, content.length(), after(0), "");
        }
        LineBounds lines = new LineBounds(file, content.start());
        long ready = lines.last();
        LastLine last = ready < content.length() ? lines.lastLine(ready) : LastLine.OTHER;
        boolean mayContinue =
                kind == Kind.GROWN || last == LastLine.PARTIAL_JSON || content.length() % BUFFER_BYTES == 0;
        long due = after(mayContinue ? longRest() : SHORT_REST_MILLIS);
        return new Memo(
                file.name(),
                file.stamp(),
                content,
                kind,
                last == LastLine.WHOLE_JSON ? content.length() : ready,
                due,
                "");
    }

    private long after(long millis) {
        return isTimed ? now + millis : Memo.UNTIMED;
    }

    private long longRest() {
        return Math.max(LONG_REST_MILLIS, survey.idleness().toMillis());
    }

    private void add(Split split) {
        splits.put(split.file(), split);
        changed.add(split);
    }

    /** Gives each new file a split. Short names go first, so that an original precedes its copies. */
    private void admit(Map<LogFile, String> fresh) throws IOException {
        requireReadable(fresh.keySet());
        Originals originals = new Originals(fresh.isEmpty() ? List.of() : splits.values(), fresh.keySet());
        Map<LogFile.Stamp, String> objects = new HashMap<>();
        if (!fresh.isEmpty() && FolderListing.isBucket(folder.path())) {
            known.forEach(each -> objects.put(each.memo().stamp(), each.memo().name()));
        }
        List<Map.Entry<LogFile, String>> entries = new ArrayList<>(fresh.entrySet());
        entries.sort(Comparator.comparingInt(entry -> entry.getKey().name().length()));
        for (Map.Entry<LogFile, String> entry : entries) {
            LogFile file = entry.getKey();
            if (awaitsCompletion(file) || file.fingerprint().start() == file.length()) {
                continue;
            }
            Split original = file.isRemote() ? null : originals.of(file, folder).orElse(null);
            boolean isCopy = original != null
                    && FileNames.beforeSuffix(file.name())
                            .contains(original.file().name());
            if (original != null && isTimed) {
                Kind kind = isCopy ? Kind.COPY : Kind.NEW;
                Memo memo = new Memo(
                        file.name(), file.stamp(), file.fingerprint(), kind, 0, after(COPY_REST_MILLIS), original.id());
                add(new Split(entry.getValue(), file, memo, 0));
                if (isCopy) {
                    System.getLogger(Folder.class.getName())
                            .log(
                                    System.Logger.Level.INFO,
                                    file.url() + " is a rotated copy of "
                                            + original.file().name() + ", and is not read twice");
                }
            } else if (!isCopy) {
                String equal = original == null
                        ? objects.get(file.stamp())
                        : original.file().name();
                if (equal != null) {
                    SourceSurvey.copies(
                            survey,
                            file.url(),
                            equal,
                            original == null
                                    && !names(List.copyOf(splits.keySet())).contains(equal));
                }
                Split split = new Split(entry.getValue(), file, examine(file, file.fingerprint(), Kind.NEW), 0);
                add(split);
                originals.add(split);
            }
        }
    }

    private void requireReadable(Set<LogFile> fresh) throws IOException {
        if (Storage.isUrl(folder.path())) {
            return;
        }
        Set<String> folders = new TreeSet<>(known.isEmpty() ? Set.of("") : Set.of());
        fresh.forEach(file -> folders.add(file.name().substring(0, file.name().lastIndexOf('/') + 1)));
        boolean hasSkippedSubfolders = !namesDepth()
                && !known.isEmpty()
                && known.stream().allMatch(split -> split.memo().dueMillis() == Memo.UNTIMED);
        for (String subfolder : folders) {
            if (hasSkippedSubfolders && !subfolder.isEmpty()) {
                throw new StreamException(
                        ("the stream has not read the subfolders of %s so far, and cannot know whether the files in %s"
                                        + " are new; start it with matching(\"**%3$s\") to read them, or with matching(\"/%3$s\") to leave them out")
                                .formatted(folder.path(), subfolder, folder.glob()));
            }
            listing.requireNoTable(subfolder);
        }
    }

    /** A compressed file that breaks off counts as lag, until it has rested for too long. */
    private boolean awaitsCompletion(LogFile file) throws IOException {
        String id = "incomplete " + file.name();
        Memo memo = Optional.ofNullable(placeholders.get(id))
                .map(Known::memo)
                .filter(old -> old.describes(file))
                .orElse(null);
        boolean isOverdue = survey.isFinal() || (memo != null && now >= memo.dueMillis());
        if (memo == null || isOverdue) {
            Optional<String> damage = file.damage();
            if (damage.isEmpty()) {
                return false;
            }
            if (isOverdue) {
                throw new StreamException(
                        file.url() + " is damaged (" + damage.get() + "); repair it, or move it away");
            }
            memo = new Memo(file.name(), file.stamp(), Fingerprint.EMPTY, Kind.BROKEN, 0, after(longRest()), "");
        }
        if (isTimed) {
            placeholders.remove(id);
            splits.put(file, new Split(id, file, memo, 0));
        }
        return true;
    }

    /** Older files get the bytes of the batch first. No file is begun while the last line of an older one is about to be due. */
    private List<Range> cut() throws IOException {
        List<Range> ranges = new ArrayList<>();
        placeholders.forEach((id, split) ->
                ranges.add(new Range(id, 0, 0, 0, split.memo().voided().text())));
        Map<Boolean, List<LogFile>> byLag = splits.values().stream()
                .collect(Collectors.partitioningBy(
                        split -> split.from() < split.end(), Collectors.mapping(Split::file, Collectors.toList())));
        List<LogFile> files = new ArrayList<>(byLag.getOrDefault(false, List.of()));
        files.addAll(FileNames.oldestFirst(byLag.getOrDefault(true, List.of())));
        long left = Math.max(LEAST_BATCH_BYTES, folder.batchBytes());
        int atOnce = SourceUse.of(survey).filter(SourceUse::isSorted).isPresent()
                ? Math.min(MOST_AT_ONCE, byLag.getOrDefault(true, List.of()).size())
                : 1;
        long fileBytes = Math.max(LEAST_BATCH_BYTES, left / Math.max(1, atOnce));
        boolean mayBegin = true;
        for (LogFile file : files) {
            Split split = Objects.requireNonNull(splits.get(file));
            Memo memo = split.memo();
            long limit = split.limit(now, survey.isFinal());
            long to = split.from();
            if (to < limit && left > 0 && (mayBegin || to > 0)) {
                long first = Math.max(to, memo.content().start());
                int shares = memo.stamp().size() < memo.content().length() ? COMPRESSED_SHARES : 1;
                to = limit;
                long room = Math.min(left, fileBytes);
                if ((limit - first) / shares > room) {
                    to = new LineBounds(file, memo.content().start()).next(first + room * shares, limit);
                    FileLines.requireInPlace(folder, file, memo);
                }
                left -= (to - first) / shares;
            }
            mayBegin &= limit == split.end() || memo.dueMillis() > now + SHORT_REST_MILLIS;
            ranges.add(new Range(split.id(), split.from(), to, isTimed ? split.end() : limit, memo.text()));
        }
        return ranges;
    }

    /** A file must be old by the stream's clock and by the newest file, because either of the two can be ahead. */
    private void reportIdle() {
        Instant newest = splits.keySet().stream()
                .map(LogFile::modified)
                .max(Comparator.naturalOrder())
                .orElse(Instant.EPOCH);
        Instant horizon = Collections.min(List.of(newest, survey.now())).minus(survey.idleness());
        placeholders.keySet().forEach(survey::idle);
        splits.forEach((file, split) -> {
            if (split.memo().kind() == Kind.CLOSED
                    || split.memo().kind() == Kind.COPY
                    || file.modified().isBefore(horizon)) {
                survey.idle(split.id());
            }
        });
    }
}
