package io.akkord.stream.internal.outbox;

import io.akkord.api.internal.Redaction;
import io.akkord.api.internal.UnicodeText;
import io.akkord.stream.connect.RejectedRecordsException;
import io.akkord.stream.internal.Outages;
import io.akkord.stream.internal.SkipIds;
import io.akkord.stream.internal.StreamLog;
import io.akkord.stream.internal.job.Job;
import io.akkord.stream.internal.sink.LostBatchesException;
import io.akkord.stream.internal.task.Origin;
import io.akkord.stream.internal.task.OutputRecords;
import io.akkord.stream.value.SetAside;
import io.akkord.stream.value.StreamException;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Offers the pieces of one entry to a sink, until it has accepted what remains without the records that it rejects. For one thread. */
final class Rejections {
    private static final int SHORT_TEXT = 200;

    /** Calls the sink. */
    interface Write {
        void accept(List<?> records, List<Instant> times) throws Exception;
    }

    /** What has become of the records of a piece. */
    record Outcome(int written, int rejected, String example, List<Segment> letters) {}

    private final DeliveryTask task;
    private final DeliveryTask.Policy policy;
    private final Notes notes;
    private final Entry entry;
    private final String sink;
    private @Nullable List<Item> loaded;

    Rejections(DeliveryTask task, Notes notes) {
        this.task = task;
        this.policy = task.policy();
        this.notes = notes;
        this.entry = notes.entry();
        this.sink = Job.Output.describe(notes.output());
    }

    Outcome deliver(int piece, long number, Write write) throws Exception {
        boolean mayHaveNotes = policy.skipsPoison() || !policy.skipped().isEmpty() || isInherited();
        List<Notes.Rejection> noted = mayHaveNotes && !entry.isEmpty() ? notes.rejections(number) : new ArrayList<>();
        Set<Integer> shortened = new HashSet<>();
        while (true) {
            int[] left = remaining(piece, noted);
            try {
                List<Item> items = left.length == 0 ? List.of() : items();
                write.accept(
                        view(
                                left,
                                index -> shortened.contains(index)
                                        ? shortLetter(items.get(index))
                                        : items.get(index).value()),
                        view(
                                left,
                                index -> Instant.ofEpochMilli(items.get(index).time())));
                return outcome(left.length, noted);
            } catch (RejectedRecordsException e) {
                Map<Integer, Exception> causes = byIndexInEntry(e, left);
                if (isOfLetters() && shortened.addAll(causes.keySet())) {
                    StreamLog.warn(
                            "Stream " + task.folder().stream() + " shortens dead letters and leaves out their original"
                                    + " bytes, because " + e.getMessage());
                } else {
                    noted.add(notes.add(number, noted.size(), rejection(number, causes)));
                }
            } catch (Exception e) {
                boolean isOfTarget = e instanceof IOException || e.getCause() instanceof LostBatchesException;
                if (isOfTarget || Outages.isInterruption(e) || !isInherited() || left.length == 0) {
                    throw e;
                }
                noted.add(notes.add(number, noted.size(), rejectionOfAll(number, left, e)));
            }
        }
    }

    private boolean isInherited() {
        return entry.status() == Entry.Status.INHERITED;
    }

    private boolean isOfLetters() {
        return notes.output().equals(Job.Output.DEAD_LETTERS);
    }

    private List<Item> items() throws IOException {
        if (loaded == null) {
            loaded = Item.load(entry, task.folder());
        }
        return loaded;
    }

    /** The indexes in the entry of the piece's records that are not rejected. */
    private int[] remaining(int piece, List<Notes.Rejection> noted) {
        BitSet rejected = new BitSet();
        noted.forEach(rejection -> rejection.indexes().forEach(rejected::set));
        int from = piece * entry.maxRecords();
        return IntStream.range(from, from + Math.min(entry.maxRecords(), entry.records() - from))
                .filter(index -> !rejected.get(index))
                .toArray();
    }

    private static <T> List<T> view(int[] indexes, IntFunction<T> ofIndex) {
        return Arrays.stream(indexes).mapToObj(ofIndex).toList();
    }

    /** A deploy may have removed the sink for which an earlier attempt has kept letters. */
    private Outcome outcome(int written, List<Notes.Rejection> noted) {
        return new Outcome(
                written,
                noted.stream().mapToInt(rejection -> rejection.indexes().size()).sum(),
                noted.isEmpty() ? "" : noted.getFirst().example(),
                noted.stream()
                        .flatMap(rejection -> rejection.letters().filter(any -> policy.keepsLetters()).stream())
                        .toList());
    }

    private Map<Integer, Exception> byIndexInEntry(RejectedRecordsException thrown, int[] left) {
        if (thrown.causes().firstKey() < 0 || thrown.causes().lastKey() >= left.length) {
            throw new StreamException(
                    sink + " has rejected the indexes " + thrown.causes().keySet() + ", but was given " + left.length
                            + " records",
                    thrown);
        }
        Map<Integer, Exception> causes = new TreeMap<>();
        thrown.causes().forEach((index, cause) -> causes.put(left[index], cause));
        return causes;
    }

    /** A letter that the dead letter sink has rejected is offered again in a form that hardly any sink rejects. */
    private static SetAside shortLetter(Item item) {
        SetAside letter = (SetAside) item.value();
        UnaryOperator<String> plain =
                text -> UnicodeText.abbreviate(text, SHORT_TEXT, "...").replaceAll("[^ -~]", "?");
        return new SetAside(
                letter.kind(),
                plain.apply(letter.split()),
                letter.offset(),
                plain.apply(letter.text()),
                plain.apply(letter.reason()));
    }

    /** Throws unless the stream skips these records. A dead letter is only ever skipped by an operator. */
    private Notes.Rejection rejection(long number, Map<Integer, Exception> causes) throws Exception {
        Map.Entry<Integer, Exception> first = causes.entrySet().iterator().next();
        Item item = items().get(first.getKey());
        SetAside example = isOfLetters()
                ? new Origin.Described((SetAside) item.value()).describe(SetAside.Kind.POISON, reason(first.getValue()))
                : item.describe(reason(first.getValue()));
        String id = skipId(number, causes.keySet().toString());
        if (!policy.skipped().contains(id)) {
            String advice =
                    SkipIds.advice(causes.size() == 1 ? "only this record" : "these " + causes.size() + " records", id);
            if (isInherited() && first.getValue() instanceof ClassCastException) {
                throw inheritedFailure(first.getValue(), advice);
            }
            if (!policy.skipsPoison() || isOfLetters()) {
                throw new StreamException(
                        Origin.quote(example) + "; correct the sink and resume the stream"
                                + (isOfLetters() ? "" : ", or start it with StreamOptions.skippingPoison()") + advice,
                        first.getValue());
            }
        }
        return new Notes.Rejection(List.copyOf(causes.keySet()), Origin.example(example), letters(causes));
    }

    /** The output of a former program is never computed again, so an operator needs a way past a piece that the sink cannot take. */
    private Notes.Rejection rejectionOfAll(long number, int[] left, Exception failure) throws Exception {
        String id = skipId(number, "all");
        if (!policy.skipped().contains(id)) {
            throw inheritedFailure(
                    failure,
                    SkipIds.advice("these " + left.length + " records, of which the sink may have a part", id));
        }
        Map<Integer, Exception> causes = new TreeMap<>();
        Arrays.stream(left).forEach(index -> causes.put(index, failure));
        return new Notes.Rejection(
                List.copyOf(causes.keySet()),
                UnicodeText.truncate("batch " + entry.batch() + ": " + reason(failure), 300),
                loaded == null ? Optional.empty() : letters(causes));
    }

    private StreamException inheritedFailure(Exception cause, String advice) {
        return new StreamException(
                sink + " fails on records that were stored before the stream was last started: " + cause
                        + ". Stored records are not computed again, so correct the sink or its target. If the type of the records"
                        + " has changed, first run the former program with StreamOptions.availableNow()" + advice,
                cause);
    }

    private String reason(Exception cause) {
        return sink + " has rejected it: " + Redaction.credentials(String.valueOf(cause));
    }

    private String skipId(long number, String which) {
        return SkipIds.of(task.series() + notes.output() + " " + number + " " + which);
    }

    private Optional<Segment> letters(Map<Integer, Exception> causes) throws Exception {
        if (!policy.keepsLetters() || isOfLetters()) {
            return Optional.empty();
        }
        List<Item> items = items();
        List<Map.Entry<Item, String>> reasons = causes.entrySet().stream()
                .map(cause -> Map.entry(items.get(cause.getKey()), reason(cause.getValue())))
                .toList();
        long earliest =
                reasons.stream().mapToLong(each -> each.getKey().time()).min().orElseThrow();
        byte[] bytes = Segment.encode(new Segment.Content(
                OutputRecords.of(new Originals(task.sources()).letters(reasons), earliest), List.of()));
        String file = Segment.write(task.folder(), entry.batch(), bytes);
        return Optional.of(new Segment(reasons.size(), earliest, new byte[0], file, 0, bytes.length));
    }
}
