package io.akkord.application;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.OperationRefusedException;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.execution.inline.InlineSession;
import io.akkord.stream.RecordStream;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.connect.Sink;
import io.akkord.stream.file.Folder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** This class is outside the packages of the collections, whose code is not searched for steps. */
@Timeout(120)
class StepsInCollectionsTest {

    record Order(String item, Instant time) {}

    private final Session session = new InlineSession(StepsInCollectionsTest.class.getClassLoader());

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        session.close();
    }

    @Step("charge")
    static String charge(String receipt, String item) throws IOException {
        Files.writeString(Path.of(receipt), item);
        return item;
    }

    @Test
    void theFunctionOfABagMayNeitherBeNorCallAStep() {
        String receipt = directory.resolve("receipt").toString();
        Bag<String> items = Bags.in(session).of(List.of(receipt, "tea"), 1);

        assertThatThrownBy(() -> items.reduce(StepsInCollectionsTest::charge))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("the step \"charge\" is the function of a collection");
        assertThatThrownBy(() -> items.groupBy(item -> charge(receipt, item)).toList())
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContaining("calls the step \"charge\" directly");
        assertThat(Path.of(receipt)).doesNotExist();
    }

    @Test
    void onlyTheSinkOfAStreamMayCallAStep() throws IOException {
        String receipt = directory.resolve("receipt").toString();
        Path orders = Files.createDirectory(directory.resolve("orders"));
        Files.writeString(orders.resolve("0.jsonl"), "{\"item\":\"tea\",\"time\":\"2020-01-01T00:00:00Z\"}\n");
        RecordStream<String> items = Streams.in(session)
                .json(Folder.of(orders.toString()), Order.class, Order::time)
                .map(Order::item);
        Sink<String> charging = Sink.calling((_, batch) -> charge(receipt, batch.getFirst()));
        StreamOptions options = StreamOptions.DEFAULT.untilEnd();

        assertThatThrownBy(() -> items.map(item -> charge(receipt, item)).start("orders", charging, options))
                .isInstanceOf(OperationRefusedException.class)
                .hasMessageContainingAll("calls the step \"charge\"", "in Sink.calling");
        assertThat(Path.of(receipt)).doesNotExist();

        items.start("orders", charging, options).await();

        assertThat(Path.of(receipt)).hasContent("tea");
    }
}
