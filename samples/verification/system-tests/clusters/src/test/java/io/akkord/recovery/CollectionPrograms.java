package io.akkord.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.akkord.Akkord;
import io.akkord.api.Operation1;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.Block;
import io.akkord.array.Chunked;
import io.akkord.array.Chunks;
import io.akkord.array.DType;
import io.akkord.array.Randoms;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.bag.Output;
import io.akkord.image.Image;
import io.akkord.image.Images;
import io.akkord.image.Saved;
import io.akkord.image.raster.Raster;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.onnx.internal.format.OnnxWriter;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.ImageModel;
import io.akkord.samples.clicks.Click;
import io.akkord.samples.clicks.Clicks;
import io.akkord.samples.images.ImagePipeline;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Windows;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.table.JavaFunction;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Programs that use the collections. Each result is compared with that of one thread or with a formula. */
final class CollectionPrograms {

    private static final int PARTITIONS = 4;
    private static final int KEYS = 50;
    private static final int ROWS = 2000;
    private static final int IMAGES = 12;

    private CollectionPrograms() {}

    /** Holds the corner chunk, which is the smallest. */
    record HoldCorner(Gate gate) implements Operation1<Block, Block> {
        @Override
        public Block apply(Block chunk) {
            return gate.holdIf(chunk.doubles().length == 100, chunk);
        }
    }

    static void matrixProduct(Run run) {
        Chunks chunks = Chunks.regular(new long[] {210, 210}, 50);
        Chunked left = Randoms.seeded(1).uniform(chunks, -1, 1);
        Chunked right = Randoms.seeded(2).uniform(chunks, -1, 1);
        Chunked held = left.matmul(right).mapBlocks(new HoldCorner(run.gate()), DType.DOUBLE);

        Block result = run.session().compute(run.name(), held.matmul(left).task());

        try (Session inline = Akkord.inline()) {
            assertThat(result.doubles())
                    .isEqualTo(left.matmul(right).matmul(left).compute(inline).doubles());
        }
    }

    static void images(Run run) {
        Map<String, Task<Raster>> inputs = new LinkedHashMap<>();
        for (int i = 0; i < IMAGES; i++) {
            inputs.put("photograph-" + i, Task.call(CollectionPrograms::photograph, run.gate(), i));
        }

        var saved = run.session()
                .compute(
                        run.name(),
                        ImagePipeline.graph(Images.of(inputs), run.gate().file("out")));

        try (Session inline = Akkord.inline()) {
            var expected = inline.compute(
                    ImagePipeline.graph(Images.of(inputs), run.gate().file("inline")));
            assertThat(ImagePipeline.digest(saved)).isEqualTo(ImagePipeline.digest(expected));
        }
        assertThat(run.gate().file("out").toFile().list()).hasSize(IMAGES);
    }

    /** The network averages each channel. Workers read it from its file, also after they were killed. */
    static void imageModel(Run run) throws IOException {
        Gate gate = run.gate();
        Path in = Files.createDirectories(gate.file("in"));
        Path network = gate.file("means.onnx");
        if (!run.isRestart()) {
            OnnxWriter writer = new OnnxWriter(List.of(3, 2, 2));
            writer.add("GlobalAveragePool");
            writer.add("Flatten");
            Files.write(network, writer.finish("means", 3));
            for (int i = 0; i < IMAGES; i++) {
                Raster red = new Raster(1, 1, 3, new byte[] {(byte) i, 0, 0});
                Files.write(in.resolve(i + ".bmp"), Image.of("red", red).bytes());
            }
        }
        ImageModel<float[]> model = ImageModel.of(
                OnnxNetwork.load(network.toString()),
                ImagePreprocessing.stretched(2, 2).withRange(0, 255),
                Decoder.embedding());
        Images images = Images.in(run.session());
        Bag<Image> renamed = images.read(in.toString()).map(photo -> {
            int red = Math.round(model.apply(photo)[0]);
            return gate.holdIf(red == IMAGES / 2, photo.withName("red-" + red));
        });

        List<Saved> saved =
                images.named(run.name()).write(renamed, gate.file("out").toString(), "png");

        assertThat(saved).hasSize(IMAGES);
        assertThat(gate.file("out").toFile().list()).hasSize(IMAGES);
        for (int i = 0; i < IMAGES; i++) {
            Image written = Image.read(gate.file("out/red-" + i + ".png").toString());
            assertThat(written.raster().sample(0, 0, 0)).isEqualTo(i);
        }
    }

    static Raster photograph(Gate gate, int number) throws IOException {
        return gate.holdIf(number == IMAGES / 2, ImagePipeline.photograph(number));
    }

    static void groupedBag(Run run) {
        Gate gate = run.gate();
        String out = gate.file("out").toString();

        Bags.in(run.session())
                .of(IntStream.range(0, PARTITIONS).boxed().toList())
                .<Integer>flatMap(part -> IntStream.range(part * ROWS, (part + 1) * ROWS)::iterator)
                .groupBy(number -> number % KEYS)
                .map(group -> gate.holdIf(
                        group.first() == 0, group.first() + "=" + group.second().size()))
                .named(run.name())
                .write(Output.text(out));

        assertThat(Bags.in(run.session()).lines(out).toList())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, KEYS)
                        .mapToObj(key -> key + "=" + PARTITIONS * ROWS / KEYS)
                        .toList());
    }

    record Total(long key, long pairs) {}

    static void joinedTables(Run run) throws IOException {
        Gate gate = run.gate();
        Path folder = gate.file("in");
        if (!run.isRestart()) {
            for (int part = 0; part < PARTITIONS; part++) {
                Stream<String> rows =
                        IntStream.range(part * ROWS, (part + 1) * ROWS).mapToObj(id -> id + "," + id % KEYS);
                Files.write(
                        Files.createDirectories(folder).resolve(part + ".csv"),
                        Stream.concat(Stream.of("id,key"), rows).toList());
            }
        }
        Tables tables = Tables.in(run.session()).withPartitionBytes(16_000);
        Table rows = tables.csv(folder.toString());
        JavaFunction held = tables.function(Long.class, Long.class, key -> gate.holdIf(key == 0, key));
        String query =
                "select {1}(a.key) as key, count(*) as pairs from {0} a join {0} b on a.id = b.id group by a.key order by 1";

        List<Total> totals = tables.sql(query, rows, held).named(run.name()).toList(Total.class);

        assertThat(totals)
                .isEqualTo(LongStream.range(0, KEYS)
                        .mapToObj(key -> new Total(key, PARTITIONS * ROWS / KEYS))
                        .toList());
    }

    /** One click a second, in windows of a minute. The window in the middle is held before it is written. */
    static void windowedStream(Run run) throws IOException {
        Gate gate = run.gate();
        int minutes = 6;
        Path in = Files.createDirectories(gate.file("in"));
        String out = gate.file("out").toString();
        if (!run.isRestart()) {
            Files.write(
                    in.resolve("clicks.jsonl"),
                    LongStream.range(0, 60 * minutes)
                            .mapToObj(second -> new Click("ada", Instant.ofEpochSecond(second), second / 60).json())
                            .toList());
        }

        Clicks.of(run.session(), Folder.of(in.toString()).withBatchBytes(4000))
                .keyBy(Click::user)
                .reduce(Windows.tumbling(Duration.ofMinutes(1)), Click::cents, Long::sum)
                .map(window -> gate.holdIf(window.value() == 60 * 3, window.value()))
                .start(run.name(), JsonFiles.in(out), StreamOptions.DEFAULT.untilEnd())
                .await();

        assertThat(Bags.in(run.session()).lines(out).toList())
                .isEqualTo(IntStream.range(0, minutes)
                        .mapToObj(minute -> Integer.toString(60 * minute))
                        .toList());
    }
}
