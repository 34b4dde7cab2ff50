package io.akkord.samples.sweeps;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Sweep;
import io.akkord.api.EffectToken;
import io.akkord.api.GraphStatus;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.api.scratch.ScratchFolder;
import io.akkord.array.Chunked;
import io.akkord.array.Create;
import io.akkord.array.ZarrArrays;
import io.akkord.bag.Bags;
import io.akkord.image.Images;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.learn.Datasets;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.evaluate.Evaluation;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.network.Layer;
import io.akkord.learn.network.Network;
import io.akkord.learn.network.Optimiser;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.table.Row;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Sweeps a workflow that computes a number with a collection, deletes its intermediate files and mails the number. */
class CollectionsInWorkflowsTest {
    enum Job {
        TABLE(20),
        STREAMED_TABLE(20),
        BAG(3),
        ARRAY(12),
        IMAGE(1),
        STREAM(21),
        LEARNING(100),
        NETWORK(100);

        final long expected;

        Job(long expected) {
            this.expected = expected;
        }
    }

    static final class Office implements AutoCloseable {
        final Disk disk = new Disk().with("in/churn.csv", LearningSweepsTest.CHURN);
        final Map<EffectToken, Long> mails = new HashMap<>();

        Office() throws IOException {}

        long nightly(Job job) {
            long figure = compute(job, Session.current(), disk);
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
        KnownFaults.assertExactlyFoundBy(
                "collections in workflows",
                Stream.of(Job.values()).map(CollectionsInWorkflowsTest::sweepOf).toArray(Sweep<?>[]::new));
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

    private static long compute(Job job, Session session, Disk disk) {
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
            case BAG -> Bags.in(session)
                    .lines(in)
                    .map(line -> line.substring(line.indexOf(',')))
                    .frequencies()
                    .toList()
                    .size();
            case ARRAY -> {
                Chunked square = Create.arange(4).reshape(2, 2).rechunk(1, 2);
                session.compute(ZarrArrays.save(square.plus(square.transpose()), out, 3));
                yield (long) ZarrArrays.open(out).sum().computeScalar(session);
            }
            case IMAGE -> {
                session.compute(Images.of(Map.of("night", Task.literal(Raster.black(4, 4, 3))))
                        .save(Path.of(out), "png"));
                yield session.compute(
                                Images.files(out).with(new ImageStep.Grey()).save(Path.of(disk.at("grey")), "png"))
                        .size();
            }
            case STREAM -> Streams.in(session)
                    .text(Folder.of(in))
                    .start("copy", JsonFiles.in(out), StreamOptions.DEFAULT.untilEnd())
                    .await()
                    .written();
            case LEARNING -> percentRight(
                    session,
                    LogisticRegression.ofCost(1),
                    Datasets.in(session)
                            .of(Tables.in(session).csv(in))
                            .features("months")
                            .classes("outcome"));
            case NETWORK -> percentRight(
                    session,
                    Network.of(Layer.dense(4))
                            .withOptimiser(Optimiser.adam(0.3))
                            .withEpochs(4),
                    Datasets.in(session).of(new double[][] {{-1}, {1}}).classes(new String[] {"leaves", "stays"}));
        };
    }

    private static long percentRight(Session session, Learner learner, Dataset data) {
        return Math.round(
                100 * session.compute(Evaluation.of(learner.fit(data), data)).accuracy());
    }
}
