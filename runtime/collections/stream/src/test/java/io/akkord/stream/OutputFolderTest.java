package io.akkord.stream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.bag.Bags;
import io.akkord.stream.connect.BatchId;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.JsonFiles;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What file sinks know and hold when their stream is changed or deleted. */
public class OutputFolderTest extends StreamFixture {
    public record FailingAfter(Sink<Object> sink) implements Sink<Object> {
        @Override
        public void write(BatchId batch, List<?> records) throws Exception {
            sink.write(batch, records);
            throw new IllegalStateException("the sink has failed after its commit");
        }
    }

    private Sink<Object> plain() {
        return JsonFiles.in(directory.toString());
    }

    private Sink<Object> rolling() {
        return JsonFiles.in(directory.toString()).rolling(1, Duration.ZERO);
    }

    @Test
    void aFolderKnowsTheLastBatchOfEachSeriesWhetherItsFilesRollOrNot() throws Exception {
        plain().write(new BatchId("s", 5), List.of(1));
        rolling().write(new BatchId("s-other", 9), List.of(1));

        for (Sink<Object> sink : List.of(plain(), rolling())) {
            assertThat(sink.lastBatch("s")).hasValue(5);
            assertThat(sink.lastBatch("s-other")).hasValue(9);
            assertThat(sink.lastBatch("new")).isEmpty();
        }
    }

    @Test
    void aBatchThatARollingSinkHasTakenIsNotWrittenAgainByAPlainOne() {
        RecordStream<Long> sums = runningSums(clicks(Feed.of(Click.at("a", 0, 1))));
        StreamOptions options = TOLERANT.availableNow();
        assertThatThrownBy(sums.start("s", new FailingAfter(rolling()), options)::await)
                .hasMessageContaining("after its commit");

        assertThatThrownBy(sums.start("s", plain(), options)::await).hasMessageContaining("has already accepted");
        sums.start("s", rolling(), options).await();
        sums.start("s", plain(), options).await();
        assertThat(Bags.in(session).lines(directory.toString()).toList()).containsExactly("1");
    }

    @Test
    void deletingAStreamPublishesWhatARollingSinkHoldsAndWorksIfItsFolderIsGone() throws Exception {
        for (String name : List.of("kept", "gone")) {
            runningSums(clicks(Feed.of(Click.at("a", 0, 1))))
                    .start(name, JsonFiles.in(directory + "/" + name).rolling(1 << 20, Duration.ofHours(1)), TOLERANT);
        }
        pass(1);
        Files.move(directory.resolve("gone"), directory.resolve("moved"));
        streams.attach("kept").delete();
        streams.attach("gone").delete();

        assertThat(Bags.in(session).lines(directory + "/kept").toList()).containsExactly("1");
        assertThatThrownBy(() -> streams.attach("gone").status()).hasMessageContaining("there is no stream");
    }
}
