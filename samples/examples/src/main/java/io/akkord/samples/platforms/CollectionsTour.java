package io.akkord.samples.platforms;

import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.Chunked;
import io.akkord.array.ChunkedArrays;
import io.akkord.array.Create;
import io.akkord.bag.Bags;
import io.akkord.image.Images;
import io.akkord.image.raster.Raster;
import io.akkord.learn.Datasets;
import io.akkord.learn.Models;
import io.akkord.learn.data.Rows;
import io.akkord.learn.linear.LogisticRegression;
import io.akkord.learn.model.Learner;
import io.akkord.learn.network.Network;
import io.akkord.learn.tree.Boosting;
import io.akkord.stream.StreamOptions;
import io.akkord.stream.Streams;
import io.akkord.stream.Windows;
import io.akkord.stream.file.Folder;
import io.akkord.stream.file.JsonFiles;
import io.akkord.table.Tables;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The parts of the {@link Tour} that read and write files. Paths are spelled in several of the ways that users know. */
public final class CollectionsTour {

    record Stop(String name, String expected, Tour.Part part) {}

    public record Reading(String sensor, Instant time, long value) {}

    private CollectionsTour() {}

    static List<Stop> stops() {
        return List.of(
                new Stop("bag", "[101, 101, 101]", CollectionsTour::bag),
                new Stop("query", "[4950]", CollectionsTour::query),
                new Stop(
                        "partitions",
                        "[Acme Inc.=1, DE=2, De=3, a:b=4, de=5, nul=6, ~T=7]",
                        CollectionsTour::partitions),
                new Stop("stream", "[12]", CollectionsTour::stream),
                new Stop("array", "8000000.0", CollectionsTour::array),
                new Stop("images", "2", CollectionsTour::images),
                new Stop("linear", "true", session -> learn(session, LogisticRegression.ofCost(1), "linear")),
                new Stop("boosting", "true", session -> learn(session, Boosting.ofRounds(3), "boosting")),
                new Stop(
                        "network",
                        "true",
                        session -> learn(session, Network.dense(4).withEpochs(2), "network")));
    }

    private static Path numbers() throws IOException {
        Path file = Files.createDirectories(Path.of("raw data")).resolve("numbers.csv");
        String rows = IntStream.range(0, 100)
                .mapToObj(n -> n + "," + (n < 50 ? "small" : "large") + "\r\n")
                .collect(Collectors.joining("", "n,size\r\n", ""));
        return Files.exists(file) ? file : Files.writeString(file, rows);
    }

    private static Object bag(Session session) throws IOException {
        Path file = numbers().toAbsolutePath();
        return List.of(
                        "raw data/*.csv",
                        file.getParent() + File.separator + "numb?rs.{csv,txt}",
                        file.toUri().toString())
                .stream()
                .map(pattern -> Bags.in(session).lines(pattern).toList().size())
                .toList();
    }

    private static Object query(Session session) throws IOException {
        String pattern = numbers().toAbsolutePath().getParent() + File.separator + "*.csv";
        return Tables.in(session)
                .sql("select sum(n)::bigint from '" + pattern + "'")
                .toList(Long.class);
    }

    private static Object partitions(Session session) {
        String rows =
                "from (values ('Acme Inc.', 1), ('DE', 2), ('De', 3), ('a:b', 4), ('de', 5), ('nul', 6), ('~T', 7))"
                        + " as t(name, n)";
        for (int round = 0; round < 2; round++) {
            Tables.in(session).sql(rows).write().overwrite().partitionBy("name").parquet("by name");
        }
        return Tables.in(session)
                .sql("select name || '=' || n from 'by name/**/*.parquet' order by n")
                .toList(String.class);
    }

    private static Object stream(Session session) throws IOException {
        String line = "{\"sensor\":\"north\",\"time\":\"2024-05-06T07:08:09Z\",\"value\":4}\r\n";
        Files.writeString(Files.createDirectories(Path.of("readings", "may")).resolve("1.jsonl"), line.repeat(3));
        Streams.in(session)
                .json(Folder.of("readings").matching("*/*.jsonl"), Reading.class, Reading::time)
                .keyBy(Reading::sensor)
                .reduce(Windows.tumbling(Duration.ofHours(1)), Reading::value, Long::sum)
                .map(window -> new Reading(window.key(), window.start(), window.value()))
                .start("sums", JsonFiles.in("sums"), StreamOptions.DEFAULT.untilEnd())
                .await();
        return Bags.in(session).json("sums", Reading.class).map(Reading::value).toList();
    }

    private static Object array(Session session) {
        Chunked ones = Create.ones(200, 200).rechunk(100, 100);
        ChunkedArrays arrays = ChunkedArrays.in(session);
        arrays.writeZarr(ones.matmul(ones), "product.zarr");
        return arrays.zarr("product.zarr").sum().computeScalar(session);
    }

    private static Object images(Session session) {
        Task<Raster> black = Task.literal(Raster.black(32, 24, 3));
        session.compute(Images.of(Map.of("dusk", black, "Dusk", black)).saving(Path.of("album", "night"), "png"));
        return session.compute(Images.files("album/**/*.png").saving(Path.of("copies"), "jpg"))
                .size();
    }

    private static Object learn(Session session, Learner learner, String folder) throws IOException {
        var rows = Tables.in(session).csv(numbers().toString());
        var model = session.compute(
                learner.fit(Datasets.in(session).of(rows).features("n").classes("size")));
        Models.replace(model, folder);
        double[][] points = {{1}, {99}};
        return Models.load(folder).predict(Rows.of(points)).count() == points.length;
    }
}
