package analytics;

import io.akkord.Akkord;
import io.akkord.api.EffectToken;
import io.akkord.api.Schedule;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.image.Images;
import io.akkord.learn.Datasets;
import io.akkord.learn.Models;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.linear.LinearModel;
import io.akkord.learn.linear.LinearRegression;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.ImageModel;
import io.akkord.stream.StreamHandle;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.inbox.Segments;
import io.akkord.stream.process.ProcessContext;
import io.akkord.stream.process.ValueState;
import io.akkord.stream.table.DeltaSink;
import io.akkord.table.DeltaTable;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;

/** The stream and the two schedules of the endurance run. Each deploy compiles this source with another version. */
public final class Analytics {

    private static final int VERSION = 0;

    public record Sale(long sequence, int customer, long items, long cents) {}

    /** @param total the sum of the customer's sales so far */
    public record Row(long sequence, int customer, long items, long cents, long total, int version) {}

    public record Places(String bucket, String ledger) {}

    private Analytics() {}

    /** @param arguments the inbox, the bucket and the ledger */
    public static void main(String[] arguments) {
        Places places = new Places(arguments[1], arguments[2]);
        try (Session akkord = Akkord.connect()) {
            StreamHandle stream = Streams.in(akkord)
                    .json(Segments.in(arguments[0]), Sale.class, sale -> Instant.ofEpochMilli(sale.sequence()))
                    .keyBy(Sale::customer)
                    .inArrivalOrder()
                    .process(Analytics::addUp)
                    .start(
                            "sales",
                            DeltaSink.in(places.bucket() + "/sales", Row.class),
                            StreamOptions.DEFAULT.every(Duration.ofSeconds(1)));
            while (stream.status().written() == 0) {
                stream.awaitRound();
            }
            akkord.schedule("train", every("0,30"), due -> Task.combine(Analytics::train, Task.literal(places), due)
                    .impure());
            akkord.schedule("classify", every("15,45"), due -> Task.combine(Analytics::classify, Task.literal(places), due)
                    .impure());
        }
    }

    /** No run is dropped, so the ledger must have a line for every due time. */
    private static Schedule every(String seconds) {
        return Schedule.every(seconds + " * * * * *")
                .withCatchUp(Duration.ofDays(1))
                .withOverlap(Schedule.Overlap.BUFFER_ALL);
    }

    private static void addUp(Sale sale, ProcessContext<Integer, Row> context) {
        ValueState<Long> sum = context.valueState("sum");
        long total = sum.get().orElse(0L) + sale.cents();
        sum.set(total);
        context.emit(new Row(sale.sequence(), sale.customer(), sale.items(), sale.cents(), total, VERSION));
    }

    /** Fits a line to the latest sales and then maintains their table. */
    public static String train(Places places, Instant due) {
        Session akkord = Session.current();
        Tables tables = Tables.in(akkord);
        Table sales = tables.delta(places.bucket() + "/sales");
        long end = sales.count();
        long start = Math.max(0, end - 2_000);
        Table latest = sales.where("sequence >= {0} AND sequence < {1}", start, end);
        LinearModel line = (LinearModel) akkord.compute(LinearRegression.ordinary()
                .fit(Datasets.in(akkord).of(latest).features("items").number("cents")));
        Models.replace(line, places.bucket() + "/price-model");
        DeltaTable table = DeltaTable.forPath(tables, places.bucket() + "/sales");
        table.compact();
        table.forceVacuum(Duration.ofMinutes(5));
        return report(places, "train", due, start + " " + end + " " + line.coefficients()[0] + " " + line.intercepts()[0]);
    }

    /** Labels the photos of one album, which the due time selects. */
    public static String classify(Places places, Instant due) {
        long album = due.getEpochSecond() / 30 % 4;
        String labels = ImageModel.of(
                        OnnxNetwork.load(places.bucket() + "/classifier.onnx"),
                        ImagePreprocessing.imageNet().withChannelOrder(ImagePreprocessing.ChannelOrder.RGB),
                        Decoder.labels(1))
                .predict(Images.in(Session.current()).read(places.bucket() + "/albums/" + album))
                .toList()
                .stream()
                .map(photo -> photo.value().get(0).name())
                .collect(Collectors.joining(" "));
        return report(places, "classify", due, labels);
    }

    private static String report(Places places, String job, Instant due, String result) {
        String entry = job + "," + due.getEpochSecond() + "," + result;
        return Session.current().compute(Task.call(Analytics::book, places, entry).effect());
    }

    public static String book(Places places, String entry) throws IOException {
        String line = entry + "," + EffectToken.current().text() + "\n";
        Files.writeString(Path.of(places.ledger()), line, StandardOpenOption.APPEND);
        return entry;
    }
}
