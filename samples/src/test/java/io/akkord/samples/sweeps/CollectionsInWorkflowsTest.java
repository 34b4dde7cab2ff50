package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.TestSession;
import io.akkord.api.Disturbance;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Sharing;
import io.akkord.api.Task;
import io.akkord.api.TaskFailedException;
import io.akkord.api.internal.scratch.ScratchFolder;
import io.akkord.array.Chunked;
import io.akkord.array.ChunkedArrays;
import io.akkord.array.Create;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.bag.Output;
import io.akkord.image.Image;
import io.akkord.image.Images;
import io.akkord.image.LargeImages;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.learn.Datasets;
import io.akkord.learn.Inference;
import io.akkord.learn.Models;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.network.Layer;
import io.akkord.learn.network.Network;
import io.akkord.learn.network.Optimiser;
import io.akkord.learn.vision.ImageModel;
import io.akkord.learn.vision.Label;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.table.CachedTable;
import io.akkord.table.Row;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import io.akkord.table.schema.OutputFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Sweeps a workflow that computes a number with a collection, deletes its intermediate files and mails the number. */
class CollectionsInWorkflowsTest {
    enum Job {
        TABLE(20),
        STREAMED_TABLE(20),
        BAG(3),
        ARRAY(12),
        IMAGE(1),
        IMAGE_MODEL(3),
        STREAM(21),
        LEARNING(100),
        NETWORK(100),
        TABLE_FILE(21),
        TABLE_OUTPUT(21),
        CACHED_TABLE(20),
        BAG_FOLDER(21),
        NUMPY(6),
        NAMED_ARRAY(6),
        REFUSED_ARRAY(6),
        LARGE_IMAGE(48),
        IMAGE_DATASET(1),
        SAVED_MODEL(20),
        PREDICTION(20),
        PAUSED_STREAM(21),
        REWOUND_STREAM(1),
        DELETED_STREAM(42),
        FAILED_STREAM(1),
        LOOKUP_TABLE(2);

        /** The others are swept only if the number of runs is given. */
        static final Set<Job> ALWAYS_SWEPT = EnumSet.range(TABLE, NETWORK);

        final long expected;

        Job(long expected) {
            this.expected = expected;
        }
    }

    static final class Office implements AutoCloseable {
        final Disk disk = new Disk().with("in/churn.csv", LearningSweepsTest.CHURN);
        final Map<EffectToken, Long> mails = new HashMap<>();

        private int tries;

        Office() throws IOException {}

        /** Fails after its first mail, so that it is replayed when its files and graphs are gone. */
        long failingOnce(Job job) throws IOException {
            long figure = nightly(job);
            if (++tries == 1) {
                throw new IOException("the disk is full");
            }
            return figure;
        }

        long nightly(Job job) throws IOException {
            long figure = compute(job, Session.current(), this);
            Session.current().compute(Task.call(this::tidyUp).effect());
            return Session.current().compute(Task.call(this::mail, figure).effect());
        }

        boolean tidyUp() {
            ScratchFolder.delete(Path.of(disk.at("out")));
            return true;
        }

        long mail(long figure) {
            return Sweep.request(
                    "the mail server", () -> mails.computeIfAbsent(EffectToken.current(), token -> figure));
        }

        @Override
        public void close() {
            disk.close();
        }
    }

    @Test
    void aWorkflowThatUsesACollectionMailsItsResultOnce() {
        Sweeps.verify(Stream.of(Job.values())
                .filter(job -> Job.ALWAYS_SWEPT.contains(job) || Integer.getInteger("sweep.runs") != null)
                .map(CollectionsInWorkflowsTest::sweepOf)
                .toArray(Sweep<?>[]::new));
    }

    @Test
    void aBrokenReplayWaitsEvenIfClosingItsRowsRepeatsItsLastCall() {
        assertSurvives(Job.STREAMED_TABLE, Disturbance.BROKEN_DEPLOY);
    }

    @Test
    void aReplaySeesAStreamAsItWasBeforeTheWorkflowBeganToDeleteIt() {
        assertSurvives(Job.FAILED_STREAM, Disturbance.DEPLOY);
    }

    private static void assertSurvives(Job job, Disturbance disturbance) {
        Disturbance[] others = EnumSet.complementOf(EnumSet.of(disturbance)).toArray(Disturbance[]::new);

        assertThat(sweepOf(job).without(others).withMaxRuns(90).run().violations())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aReplayMakesTheSameCallsAndWritesNothingAgain(Job job) throws IOException {
        try (Office office = new Office();
                TestSession session = TestSession.start().withInstance("office", office)) {

            long figure =
                    session.compute(Task.call(office::failingOnce, job).impure().withRetry(RetryPolicy.tries(2)));

            assertThat(figure).isEqualTo(job.expected);
            assertThat(office.tries).isEqualTo(2);
            assertThat(office.mails.values()).containsExactly(job.expected);
            assertThat(office.disk.has("out")).isFalse();
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "TABLE",
                "STREAMED_TABLE",
                "CACHED_TABLE",
                "BAG",
                "ARRAY",
                "IMAGE",
                "IMAGE_MODEL",
                "STREAM",
                "REWOUND_STREAM",
                "LEARNING",
                "NETWORK"
            })
    void allGraphsOfACollectionInheritFromTheirSession(Job job) throws IOException {
        try (Office office = new Office();
                TestSession session = TestSession.start().withSeed(1).withInstance("office", office)) {
            assertThat(compute(job, session.withPool("reports").withPriority(7).withWeight(3), office))
                    .isEqualTo(job.expected);
            assertThat(Results.await(session.graphs()))
                    .extracting(Sharing::of)
                    .containsOnly(
                            Sharing.NONE.withPool("reports").withPriority(7).withWeight(3));
        }
    }

    private static Sweep<Office> sweepOf(Job job) {
        String name = "nightly-" + job;
        Sweep.Program<Office> program = (session, office) -> assertThat(
                        session.compute(name, Task.call(office::nightly, job).impure()))
                .isEqualTo(job.expected);
        return Sweep.of(Office::new, program, (session, office) -> {
                    boolean isComplete =
                            Results.await(session.attach(name).status()).state() == GraphStatus.State.COMPLETED;
                    assertThat(office.mails.values())
                            .hasSizeBetween(isComplete ? 1 : 0, 1)
                            .isSubsetOf(job.expected);
                })
                .withDeploy(program)
                .withMaxRuns(12);
    }

    private static long compute(Job job, Session session, Office office) throws IOException {
        Disk disk = office.disk;
        String in = disk.at("in");
        String out = disk.at("out");
        return switch (job) {
            case TABLE -> {
                Tables.in(session).csv(in).write().parquet(out);
                yield Tables.in(session).parquet(out).count();
            }
            case STREAMED_TABLE -> {
                try (Stream<Row> rows = Tables.in(session).csv(in).stream()) {
                    yield rows.count();
                }
            }
            case BAG ->
                Bags.in(session)
                        .lines(in)
                        .map(line -> line.substring(line.indexOf(',')))
                        .frequencies()
                        .toList()
                        .size();
            case ARRAY -> {
                Chunked square = Create.arange(4).reshape(2, 2).rechunk(1, 2);
                ChunkedArrays arrays = ChunkedArrays.in(session);
                arrays.writeZarr(square.plus(square.transpose()), out);
                yield (long) arrays.zarr(out).sum().computeScalar(session);
            }
            case IMAGE -> {
                saveImage(session, out);
                yield session.compute(
                                Images.files(out).with(new ImageStep.Grey()).saving(Path.of(disk.at("grey")), "png"))
                        .size();
            }
            case IMAGE_MODEL -> {
                ImageModel<List<Label>> model = Colours.load(
                        session.compute(Task.call(Colours::saveIn, out).effect()));
                Images images = Images.in(session);
                Bag<Image> named = images.read(out + "/photos")
                        .map(photo -> photo.withName(model.apply(photo).get(0).name()));
                yield images.write(named, out + "/named", "png").stream()
                        .filter(saved -> saved.file().matches(".*/(red|green|blue)\\.png"))
                        .count();
            }
            case STREAM ->
                Streams.in(session)
                        .text(Folder.of(in))
                        .start("copy", JsonFiles.in(out), StreamOptions.DEFAULT.untilEnd())
                        .await()
                        .written();
            case LEARNING ->
                percentRight(
                        session,
                        LogisticRegression.ofCost(1),
                        Datasets.in(session)
                                .of(Tables.in(session).csv(in))
                                .features("months")
                                .classes("outcome"));
            case NETWORK ->
                percentRight(
                        session,
                        Network.of(Layer.dense(4))
                                .withOptimiser(Optimiser.adam(0.3))
                                .withEpochs(4),
                        Datasets.in(session).of(new double[][] {{-1}, {1}}).classes(new String[] {"leaves", "stays"}));
            case TABLE_FILE -> 1 + inPieces(session, in).write().file(out + "/all.csv");
            case TABLE_OUTPUT -> {
                ByteArrayOutputStream text = new ByteArrayOutputStream();
                inPieces(session, in).write().to(OutputFormat.CSV, text);
                yield text.toString(StandardCharsets.UTF_8).lines().count();
            }
            case CACHED_TABLE -> {
                try (CachedTable cached = Tables.in(session).csv(in).cache()) {
                    yield cached.count();
                }
            }
            case BAG_FOLDER -> {
                Bags.in(session).lines(in).write(Output.text(out));
                yield Bags.in(session).lines(out).count();
            }
            case NUMPY -> {
                ChunkedArrays arrays = ChunkedArrays.in(session);
                arrays.writeNpyStack(Create.arange(4).rechunk(2), out);
                yield (long) arrays.npyStack(out).sum().computeScalar(session);
            }
            case NAMED_ARRAY -> {
                ChunkedArrays arrays = ChunkedArrays.in(session);
                arrays.named("written").writeZarr(Create.arange(4).rechunk(2), out);
                yield arrays.named("sum").compute(arrays.zarr(out).sum()).longs()[0];
            }
            case REFUSED_ARRAY -> {
                ChunkedArrays arrays = ChunkedArrays.in(session);
                arrays.writeZarr(Create.arange(4).rechunk(2), out);
                try {
                    arrays.writeZarr(arrays.zarr(out).plus(1), out);
                    yield 0;
                } catch (IllegalArgumentException overItsSource) {
                    yield (long) arrays.zarr(out).sum().computeScalar(session);
                }
            }
            case LARGE_IMAGE -> LargeImages.open(saveImage(session, out), 2).size();
            case IMAGE_DATASET -> {
                saveImage(session, out);
                yield Datasets.in(session).images(out, 2, 2).unlabelled().count();
            }
            case SAVED_MODEL -> {
                Table churn = Tables.in(session).csv(in);
                Dataset data = Datasets.in(session).of(churn).features("months").classes("outcome");
                Models.save(session.compute(LogisticRegression.ofCost(1).fit(data)), out);
                data.delete(session);
                yield Inference.of(session, Models.load(out)).predict(churn).count();
            }
            case PREDICTION -> {
                Table churn = Tables.in(session).csv(in);
                Dataset data = Datasets.in(session).of(churn).features("months").classes("outcome");
                yield Inference.of(session, LogisticRegression.ofCost(1).fit(data))
                        .predict(churn)
                        .count();
            }
            case PAUSED_STREAM -> {
                StreamHandle copy = Streams.in(session).text(Folder.of(in)).start("copy", JsonFiles.in(out));
                copy.pause();
                copy.resume();
                while (copy.awaitRound().written() == 0) {
                    session.compute(Task.after(Duration.ofSeconds(1)));
                }
                copy.pause();
                yield copy.status().written();
            }
            case REWOUND_STREAM -> {
                StreamHandle copy = Streams.in(session)
                        .read(Folder.of(in), CollectionsInWorkflowsTest::length, CollectionsInWorkflowsTest::timeOf)
                        .start("copy", JsonFiles.in(out), StreamOptions.DEFAULT.untilEnd());
                long written = copy.await().written();
                copy.rewindAcceptingDuplicates(Instant.EPOCH);
                yield copy.await().written() / written;
            }
            case DELETED_STREAM -> copyAndDelete(session, in, out) + copyAndDelete(session, in, out);
            case FAILED_STREAM -> {
                StreamHandle failing = Streams.in(session)
                        .text(Folder.of(in))
                        .map(CollectionsInWorkflowsTest::refuse)
                        .start("copy", JsonFiles.in(out), StreamOptions.DEFAULT.untilEnd());
                try {
                    yield failing.await().written();
                } catch (TaskFailedException failed) {
                    failing.delete();
                    yield failed.getCause().toString().contains("a bad line") ? 1 : 0;
                }
            }
            case LOOKUP_TABLE -> {
                Streams.in(session).replaceLookupTable("plans", Task.literal(Map.of("basic", 1)));
                Streams.in(session).replaceLookupTable("plans", Task.literal(Map.of("basic", 1, "gold", 2)));
                yield session.compute(session.<Map<?, ?>>published("plans")).size();
            }
        };
    }

    private static Table inPieces(Session session, String in) {
        return Tables.in(session).withPartitionBytes(100).csv(in);
    }

    private static String saveImage(Session session, String folder) {
        session.compute(
                Images.of(Map.of("night", Task.literal(Raster.black(4, 4, 3)))).saving(Path.of(folder), "png"));
        return folder + "/night.png";
    }

    private static long copyAndDelete(Session session, String in, String out) {
        StreamHandle copy = Streams.in(session)
                .text(Folder.of(in))
                .start("copy", JsonFiles.in(out), StreamOptions.DEFAULT.untilEnd());
        long written = copy.await().written();
        copy.delete();
        return written;
    }

    static int length(byte[] line) {
        return line.length;
    }

    static Instant timeOf(int length) {
        return Instant.ofEpochSecond(length);
    }

    static String refuse(String line) {
        throw new IllegalArgumentException("a bad line");
    }

    private static long percentRight(Session session, Learner learner, Dataset data) {
        return Math.round(
                100 * session.compute(Evaluation.of(learner.fit(data), data)).accuracy());
    }
}
