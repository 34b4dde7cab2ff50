package io.akkord.samples.endurance;

import ai.onnxruntime.OrtException;
import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.image.raster.ImageStep;
import io.akkord.learn.data.ImagePreprocessing;
import io.akkord.learn.onnx.OnnxNetwork;
import io.akkord.learn.vision.Decoder;
import io.akkord.learn.vision.ImageModel;
import io.akkord.samples.images.ImagePipeline;
import io.akkord.samples.learn.PlainLoop;
import io.akkord.samples.learn.SeededClassifier;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.testkit.S3Server;
import io.akkord.stream.inbox.Inbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sources and sinks of the analyst's jobs, which outlive a cluster: an inbox of sales, a bucket and a ledger of results. */
final class Data implements AutoCloseable {

    private static final int CUSTOMERS = 2_000;
    private static final int ALBUMS = 4;
    private static final int PHOTOS_PER_ALBUM = 6;

    /** Photos of this size need no resizing, whose rounding would differ between Akkord and the oracle. */
    private static final int PHOTO_SIDE = 256;

    private final Path directory;
    private final S3Server store;
    private final String bucket;
    private final Inbox inbox;
    private final SplittableRandom random;
    private final List<String> labels = new ArrayList<>();
    private volatile long sales;

    Data(Path directory, S3Server store, long seed) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.store = store;
        this.bucket = store.newFolder();
        this.random = new SplittableRandom(seed);
        Files.createFile(ledger());
        Files.createFile(salesFile());
        this.inbox = Inbox.open(inbox());
    }

    /** Uploads a classifier and albums of photos, and lets OpenCV and ONNX Runtime label them without Akkord. */
    void uploadPhotos() throws IOException, OrtException, InterruptedException, ExecutionException {
        byte[] network = SeededClassifier.onnx();
        Storage.unguarded().write(bucket + "/classifier.onnx", Storage.Content.of(network));
        // Akkord must load ONNX Runtime before the plain loop does, because it turns the library's telemetry off.
        ImageModel.of(OnnxNetwork.load(bucket + "/classifier.onnx"), ImagePreprocessing.imageNet(), Decoder.labels(1));
        List<String> photos = generatePhotos();
        try (PlainLoop loop = new PlainLoop(network, 1)) {
            for (int album = 0; album < ALBUMS; album++) {
                List<String> own = photos.subList(album * PHOTOS_PER_ALBUM, (album + 1) * PHOTOS_PER_ALBUM);
                for (int photo = 0; photo < own.size(); photo++) {
                    Storage.unguarded()
                            .write(
                                    bucket + "/albums/" + album + "/" + photo + ".png",
                                    Storage.Content.of(Files.readAllBytes(Path.of(own.get(photo)))));
                }
                labels.add(loop.classify(own).stream().map(String::valueOf).collect(Collectors.joining(" ")));
            }
        }
    }

    private List<String> generatePhotos() throws IOException {
        Path folder = directory.resolve("photos");
        try (Session inline = Akkord.inline()) {
            inline.compute(ImagePipeline.photographs(ALBUMS * PHOTOS_PER_ALBUM)
                    .with(new ImageStep.Resize(PHOTO_SIDE, PHOTO_SIDE, ImageStep.Filter.LINEAR))
                    .saving(folder, "png"));
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(Path::toString)
                    .filter(file -> file.endsWith(".png"))
                    .sorted()
                    .toList();
        }
    }

    /** Appends sales to the inbox, and to a CSV file for the oracle. */
    synchronized void sell(int count) throws IOException {
        List<String> json = new ArrayList<>();
        List<String> csv = new ArrayList<>();
        for (long sequence = sales; sequence < sales + count; sequence++) {
            int customer = random.nextInt(CUSTOMERS);
            int items = random.nextInt(1, 50);
            int cents = 120 * items + random.nextInt(1_000);
            json.add("{\"sequence\": " + sequence + ", \"customer\": " + customer + ", \"items\": " + items
                    + ", \"cents\": " + cents + "}");
            csv.add(sequence + "," + customer + "," + items + "," + cents);
        }
        inbox.append(json);
        Files.write(salesFile(), csv, StandardOpenOption.APPEND);
        sales = sales + count;
    }

    long sales() {
        return sales;
    }

    Oracle.Evidence evidence() {
        return new Oracle.Evidence(salesFile(), tableFiles(), ledger(), List.copyOf(labels));
    }

    /** Returns the number of lines that a schedule has written to the ledger. */
    long runsOf(String job) throws IOException {
        return dueTimesOf(job).count();
    }

    boolean hasRunAfter(String job, Instant time) throws IOException {
        return dueTimesOf(job).anyMatch(time::isBefore);
    }

    private Stream<Instant> dueTimesOf(String job) throws IOException {
        return Files.readAllLines(ledger()).stream()
                .map(line -> line.split(",", -1))
                .filter(fields -> fields[0].equals(job))
                .map(fields -> Instant.ofEpochSecond(Long.parseLong(fields[1])));
    }

    String bucket() {
        return bucket;
    }

    String table() {
        return bucket + "/sales";
    }

    /** Returns where the server keeps the files of the table. */
    Path tableFiles() {
        return store.directoryOf(table());
    }

    Path inbox() {
        return directory.resolve("inbox");
    }

    Path ledger() {
        return directory.resolve("ledger.csv");
    }

    private Path salesFile() {
        return directory.resolve("sales.csv");
    }

    @Override
    public void close() throws IOException {
        inbox.close();
    }
}
