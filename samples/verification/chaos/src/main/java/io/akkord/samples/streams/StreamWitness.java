package io.akkord.samples.streams;

import io.akkord.api.EffectToken;
import io.akkord.persistence.replay.GraphJournal;
import io.akkord.persistence.replay.RunRecord;
import io.akkord.persistence.schema.GraphEventSchema;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.connect.Source;
import io.akkord.stream.connect.StatefulSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Knows what workers have really read and written, by a file to which they append. Rounds are deleted as they end, so the journal is asked
 * what it has recorded whenever its coordinator is dead. For one thread.
 */
final class StreamWitness {

    private static final String READ = "read";
    private static final String WRITE = "write";
    private static final String JOURNAL_ID = "graph|";

    /**
     * A source that notes what is read from it.
     *
     * @param start tells the starts of the stream apart, because a start plans anew what no sink has got
     */
    record Watched(Source source, String file, int start) implements Source {

        @Override
        public String name() {
            return source.name();
        }

        @Override
        public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
            return source.survey(last, isFinal);
        }

        @Override
        public List<Range> survey(Survey survey) throws IOException {
            return source.survey(survey);
        }

        @Override
        public void read(Range range, Receiver each) throws Exception {
            note(file, READ, start + "/" + range.split() + "@" + range.from(), Long.toString(range.to()));
            source.read(range, each);
        }
    }

    /** A sink that says which task calls it. */
    record Told<T>(Sink<T> sink, String file) implements StatefulSink<T> {
        @Override
        public String name() {
            return file;
        }

        @Override
        public void write(BatchId batch, List<? extends T> records) throws Exception {
            if (!records.isEmpty()) {
                sink.write(batch, records);
            }
        }

        @Override
        public State write(Context context, List<? extends T> records) throws Exception {
            EffectToken task = EffectToken.current();
            note(file, WRITE, task.graph(), Integer.toString(task.task()));
            if (sink instanceof StatefulSink<T> stateful) {
                return stateful.write(context, records);
            }
            write(context.batch(), records);
            return new State("", Optional.empty(), Optional.empty());
        }
    }

    private record Note(String what, String where, long number) {}

    private final Path file;
    private int starts;

    /** The writes that a journal had recorded, with the number of notes at that time. */
    private final Map<Note, Integer> recorded = new HashMap<>();

    StreamWitness(Path file) throws IOException {
        this.file = Files.createFile(file);
    }

    Source watch(Source source) {
        return new Watched(source, file.toString(), starts++);
    }

    <T> Sink<T> watch(Sink<T> sink) {
        return new Told<>(sink, file.toString());
    }

    private static void note(String file, String... words) throws IOException {
        Files.writeString(Path.of(file), String.join(" ", words) + "\n", StandardOpenOption.APPEND);
    }

    private List<Note> notes() throws IOException {
        return Files.readAllLines(file).stream()
                .map(line -> line.split(" "))
                .map(words -> new Note(words[0], words[1], Long.parseLong(words[2])))
                .toList();
    }

    /** Of a journal that nobody has open. */
    void readJournal(Path directory) throws IOException {
        List<Note> notes = notes();
        try (GraphJournal journal = GraphJournal.open(directory)) {
            for (String id : journal.persistenceIds()) {
                RunRecord run = new RunRecord();
                if (id.startsWith(JOURNAL_ID)
                        && journal.forEach(id, GraphEventSchema.INSTANCE, run::apply)
                                .isEmpty()) {
                    notes.stream()
                            .filter(note -> note.what().equals(WRITE)
                                    && note.where().startsWith(id.substring(JOURNAL_ID.length())))
                            .filter(note -> note.number() < run.graph().taskCount()
                                    && run.state((int) note.number()) == RunRecord.TaskState.RECORDED)
                            .forEach(note -> recorded.putIfAbsent(note, notes.size()));
                }
            }
        }
    }

    long recordedAtKills() {
        return recorded.size();
    }

    /** Writes that ran when they had been recorded, and plans that did: those show as two ranges from one offset. */
    long recordedRunAgain() throws IOException {
        List<Note> notes = notes();
        List<Note> ranges = notes.stream()
                .filter(note -> note.what().equals(READ))
                .distinct()
                .toList();
        return IntStream.range(0, notes.size())
                        .filter(at -> at >= recorded.getOrDefault(notes.get(at), Integer.MAX_VALUE))
                        .count()
                + ranges.size()
                - ranges.stream().map(Note::where).distinct().count();
    }
}
