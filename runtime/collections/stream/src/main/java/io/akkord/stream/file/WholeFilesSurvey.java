package io.akkord.stream.file;

import io.akkord.storage.Storage;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.source.SourceSurvey;
import io.akkord.stream.internal.source.SourceUse;
import io.akkord.stream.internal.source.UntimedSurvey;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One look at the folder of {@link WholeFiles}, which reads a file only for its checksum. For one thread.
 *
 * <p>A version of a file is unsettled until it has been seen unchanged for long enough, then waits for room in a batch,
 * and is then delivered. Only a settled version can be lost. If it vanishes, the stream itself reports that.
 *
 * <p>The watermark and {@code availableNow()} wait for all lag. While files keep arriving, some are always unsettled, so
 * such a file counts as lag only if the stream has found it at its start, or if a file that came no earlier has settled.
 */
final class WholeFilesSurvey {

    private static final int STALLED_FACTOR = 12;

    /** A small file takes so much of a batch, which limits the number of files in it. */
    private static final long LEAST_FILE_BYTES = 8 << 10;

    /** The endings under which programs write what they rename later. */
    private static final List<String> DRAFT_ENDINGS =
            List.of(".tmp", ".part", ".partial", ".filepart", ".crdownload", ".download", "._copying_");

    /** A version that has not been delivered, with the range after which its split continues. */
    private record Candidate(LogFile file, Range last, FileVersion version) {}

    private final WholeFiles source;
    private final Folder folder;
    private final Source.Survey survey;
    private final long now;
    private final boolean waits;
    private final List<String> outputFolders;

    /** The names of delivered files by their {@link FileVersion#identity}. */
    private final Map<String, String> delivered = new HashMap<>();

    /** The names of the known files that are no longer listed. */
    private final Set<String> gone = new HashSet<>();

    WholeFilesSurvey(WholeFiles source, Source.Survey survey) {
        this.source = source;
        this.folder = source.folder();
        this.survey = survey;
        this.now = survey.now().toEpochMilli();
        this.waits = !survey.isFinal() && source.settleMillis() > 0 && !FolderListing.isBucket(folder.path());
        this.outputFolders = SourceUse.of(survey).map(SourceUse::outputFolders).orElse(List.of());
    }

    List<Range> ranges() throws IOException {
        Map<String, Range> unlisted = new HashMap<>(survey.last());
        List<Range> ranges = new ArrayList<>();
        List<Candidate> candidates = new ArrayList<>();
        for (LogFile file : files()) {
            Range last = unlisted.remove(file.name());
            Candidate candidate = candidate(file, last);
            if (candidate.version().isSettled()
                    && candidate.last().to() == candidate.last().end()) {
                ranges.add(next(candidate.last(), 0, 0, candidate.version().text()));
                delivered.put(candidate.version().identity(), file.name());
            } else {
                candidates.add(candidate);
            }
        }
        candidates.sort(Comparator.comparing((Candidate each) -> each.file().modified())
                .thenComparing(each -> each.file().name()));
        requireNoOutput(candidates);
        gone.addAll(unlisted.keySet());
        unlisted.values().stream()
                .filter(last -> last.to() == last.end() && FileVersion.of(last).isSettled())
                .forEach(last -> delivered.put(FileVersion.of(last).identity(), last.split()));
        ranges.addAll(cut(candidates));
        unlisted.values().stream()
                .filter(last -> last.to() < last.end() && !FileVersion.of(last).isSettled())
                .forEach(last -> ranges.add(next(last, 0, 0, last.memo())));
        warnOfUnsettled(unlisted);
        ranges.forEach(range -> survey.idle(range.split()));
        return ranges;
    }

    private List<LogFile> files() throws IOException {
        boolean wantsDrafts = isDraft(folder.glob());
        FolderListing listing = new FolderListing(folder, true, outputFolders);
        return listing.filesWithUnderscores().stream()
                .filter(file -> wantsDrafts || !isDraft(file.name()))
                .toList();
    }

    /** Safari downloads into a folder with such an ending. */
    private static boolean isDraft(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return DRAFT_ENDINGS.stream().anyMatch(lower::endsWith) || lower.contains(".download/");
    }

    /** A new version takes the offset of one that has not been delivered. */
    private Candidate candidate(LogFile file, @Nullable Range last) throws IOException {
        if (last != null) {
            FileVersion known = FileVersion.of(last);
            Optional<FileVersion> same = known.foundIn(file);
            if (same.isPresent()) {
                return new Candidate(file, last, same.get());
            }
            if (known.isSettled() && last.to() < last.end()) {
                reportReplaced(file, known);
            }
        }
        long offset = last == null ? 0 : last.to();
        return new Candidate(file, new Range(file.name(), offset, offset, offset, ""), FileVersion.of(file, now));
    }

    /** A copy that goes on after a long pause is no loss, and it never makes a file smaller. */
    private void reportReplaced(LogFile file, FileVersion unread) {
        if (FolderListing.isBucket(folder.path()) || file.stamp().size() < unread.size()) {
            survey.lost(file.url() + " was replaced while its earlier version waited to be read; give each file a"
                    + " new name");
        } else {
            StreamLog.warn(file.url() + " has changed while it waited to be read, so only its new version is read");
        }
    }

    /** Older files get the bytes of the batch first. */
    private List<Range> cut(List<Candidate> candidates) throws IOException {
        long lagsUpTo = SourceSurvey.isFirst(survey)
                ? Long.MAX_VALUE
                : candidates.stream()
                        .filter(this::hasSettled)
                        .mapToLong(each -> each.version().seenMillis())
                        .max()
                        .orElse(FileVersion.SETTLED);
        List<Range> ranges = new ArrayList<>();
        long bytes = 0;
        for (Candidate each : candidates) {
            long lag = each.last().end() - each.last().to();
            if (hasSettled(each)) {
                WholeFile.requireFits(each.file().url(), each.version().size());
                boolean isOldest = bytes == 0;
                bytes += Math.max(LEAST_FILE_BYTES, each.version().size());
                long waiting = Math.max(1, lag);
                long taken = isOldest || bytes <= folder.batchBytes() ? waiting : 0;
                FileVersion version = each.version().settled();
                if (taken > 0) {
                    version = version.read(each.file().url());
                    reportIfRepeated(each, version);
                }
                ranges.add(next(each.last(), taken, waiting, version.text()));
            } else {
                boolean lags = lag > 0 || each.version().seenMillis() <= lagsUpTo;
                ranges.add(next(each.last(), 0, lags ? 1 : 0, each.version().text()));
            }
        }
        return ranges;
    }

    private void reportIfRepeated(Candidate next, FileVersion version) {
        String url = next.file().url();
        String original = delivered.putIfAbsent(version.identity(), next.file().name());
        if (next.last().to() > 0) {
            SourceSurvey.repeats(
                    survey,
                    url + " was delivered before, and its content or time has changed since. If it was"
                            + " still being copied, the first record was incomplete; let writers rename finished files, or raise withSettleTime");
        } else if (original != null && version.size() > 0) {
            SourceSurvey.copies(survey, url, original, gone.contains(original));
        }
    }

    private static Range next(Range last, long taken, long waiting, String memo) {
        return new Range(last.split(), last.to(), last.to() + taken, last.to() + waiting, memo);
    }

    /** Only the stream's clock counts, because a copy may keep an old modification time. */
    private boolean hasSettled(Candidate candidate) {
        FileVersion version = candidate.version();
        if (version.isSettled() || !waits) {
            return true;
        }
        if (survey instanceof UntimedSurvey) {
            return !candidate.last().memo().isEmpty();
        }
        int factor = version.size() % FolderSurvey.BUFFER_BYTES == 0 ? STALLED_FACTOR : 1;
        return now - version.seenMillis() >= factor * source.settleMillis();
    }

    /** The listing leaves out the output in subfolders, but cannot tell output from input in the folder itself. */
    private void requireNoOutput(List<Candidate> candidates) {
        if (outputFolders.stream().map(Storage::absolute).noneMatch(folder.path()::equals)) {
            return;
        }
        for (Candidate each : candidates) {
            if (each.file().name().endsWith(".jsonl") || each.file().name().endsWith(".parquet")) {
                throw new StreamException("the stream writes into the folder that it reads, so "
                        + each.file().url()
                        + " may be its own output; write into a subfolder, or select the input with matching(...)");
            }
        }
    }

    /** Such a file is usually a draft that was renamed. One that counts as lag is told of when it no longer does. */
    private void warnOfUnsettled(Map<String, Range> unlisted) {
        unlisted.values().stream()
                .filter(last -> last.to() == last.end() && !survey.isMissing(last.split()))
                .filter(last -> !FileVersion.of(last).isSettled())
                .forEach(last -> StreamLog.warn(
                        source.describe(last) + " was renamed or removed before it had settled, and was not read"));
    }
}
