package plant;

import io.akkord.stream.process.ProcessContext;
import io.akkord.stream.RecordStream;
import io.akkord.stream.process.SideOutput;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.process.ValueState;
import io.akkord.stream.Windows;
import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.stream.*;
import io.akkord.stream.file.JsonFiles;
import io.akkord.stream.jdbc.Jdbc;
import io.akkord.stream.mqtt.MqttTopics;
import io.akkord.stream.process.*;
import io.akkord.stream.table.DeltaSink;
import io.akkord.table.format.JdbcOptions;
import java.time.Duration;
import java.time.Instant;

/** Starts the stream of the sensors drill. The drill compiles it once for each version. */
public final class Sensors {

    private static final int VERSION = 0;
    private static final SideOutput<String> DUPLICATES = new SideOutput<>("duplicates");

    public record Reading(int device, long sequence, long millis, long value, String note) {}

    /** Two operators use the version, so a row that two versions have handled shows. */
    public record Row(int device, long sequence, long millis, long value, String note, int version, long scaled) {}

    public record Total(int device, long start, long readings, long total) {}

    private Sensors() {}

    /** @param arguments the drill's directory, the broker, the database's URL and user, and whether to finish */
    public static void main(String[] arguments) {
        String directory = arguments[0] + "/";
        Jdbc database =
                Jdbc.at(arguments[2], JdbcOptions.DEFAULT.withUser(arguments[3]).withPasswordFile(directory + "password"));
        try (Session akkord = Akkord.connect()) {
            RecordStream<Row> unique = Streams.in(akkord)
                    .json(
                            MqttTopics.of(arguments[1], "akkord-sensors", directory + "mqtt", "sensors/+"),
                            Reading.class,
                            reading -> Instant.ofEpochMilli(reading.millis()))
                    .keyBy(Reading::device)
                    .inArrivalOrder()
                    .process(Sensors::firstOnly);
            RecordStream<Row> rows = unique.map(Sensors::scale);
            RecordStream<Total> totals = unique.keyBy(Row::device)
                    .reduce(
                            Windows.tumbling(Duration.ofSeconds(5)).withAllowedLateness(Duration.ofHours(1)),
                            Row::value,
                            Long::sum)
                    .map(window ->
                            new Total(window.key(), window.start().toEpochMilli(), window.count(), window.value()));
            StreamOptions options = StreamOptions.DEFAULT
                    .every(Duration.ofSeconds(1))
                    .withMaxOutOfOrderness(Duration.ofSeconds(1))
                    .withSink("lake", rows, DeltaSink.in(directory + "lake", Row.class))
                    .withSink("totals", totals, database.upsert("totals", "device", "start"))
                    .withSink("duplicates", unique.sideOutput(DUPLICATES), JsonFiles.in(directory + "duplicates"))
                    .trustingClocks()
                    .usingWatermarks()
                    .skippingPoison()
                    .withDeadLetterSink(JsonFiles.in(directory + "dead"));
            rows.start(
                    "sensors",
                    database.upsert("readings", "device", "sequence"),
                    Boolean.parseBoolean(arguments[4]) ? options.untilEnd() : options);
        }
    }

    private static void firstOnly(Reading reading, ProcessContext<Integer, Row> context) {
        ValueState<Long> highest = context.valueState("highest");
        if (reading.sequence() <= highest.get().orElse(-1L)) {
            context.emit(DUPLICATES, reading.note());
            return;
        }
        highest.set(reading.sequence());
        context.emit(new Row(
                reading.device(), reading.sequence(), reading.millis(), reading.value(), reading.note(), VERSION, 0));
    }

    private static Row scale(Row row) {
        return new Row(
                row.device(), row.sequence(), row.millis(), row.value(), row.note(), row.version(), row.value() * VERSION);
    }
}
