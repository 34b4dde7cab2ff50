package load;

import io.akkord.Akkord;
import io.akkord.api.*;
import java.io.*;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.security.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;

/**
 * The user's program of the upgrade drill, which every build must be able to run. It is on no node's class path, so it is sent.
 *
 * <p>It submits short graphs, one after the other, and for each line of its input a lasting one of that name, which grows until
 * the input ends. Of each it prints "submitted NAME", then "right NAME", "wrong NAME" or "failed NAME why".
 *
 * <p>A graph is layers of cells, each a digest of two in the layer before. A cell that begins appends its number and the time to
 * the witness file of its graph.
 */
public final class UpgradeLoad {

    private static final int WIDTH = 2;
    private static final int LAYERS = 4;
    private static final int ROUND = WIDTH * LAYERS;

    /** Cells mostly sleep: some are under way whenever a node is ended, and the processors are left to nodes that start. */
    private static final int MILLIS = 250;

    /** Cells of a round whose results are too large for the journal, too large to be pushed, and stored. */
    private static final int LARGER = 1;
    private static final int LARGEST = 2;
    private static final int STORED = 5;

    private UpgradeLoad() {}

    /** @param arguments the name of this client, and the folder of the witness files */
    public static void main(String[] arguments) throws Exception {
        CompletionStage<?> orphaned = ProcessHandle.current().parent().orElseThrow().onExit();
        orphaned.thenRun(() -> Runtime.getRuntime().halt(1));
        Path folder = Path.of(arguments[1]);
        Path end = folder.resolve(arguments[0] + ".end");
        try (Session akkord = Akkord.connect()) {
            List<CompletableFuture<Void>> all = new ArrayList<>();
            all.add(CompletableFuture.runAsync(() -> submitShortOnes(akkord, arguments[0], folder, end)));
            BufferedReader names = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String name = names.readLine(); name != null; name = names.readLine()) {
                Rounds rounds = new Rounds(folder.resolve(name).toString(), end.toString());
                all.add(submit(akkord, name, rounds.apply(Layer.first(name))));
            }
            Files.createFile(end);
            all.forEach(CompletableFuture::join);
        }
    }

    /** The main thread waits for its input, and would not notice a submission that fails. */
    private static void submitShortOnes(Session akkord, String client, Path folder, Path end) {
        try {
            for (int number = 1; Files.notExists(end); number++) {
                String name = client + "-" + number;
                submit(akkord, name, round(folder.resolve(name).toString(), Layer.first(name))).join();
            }
        } catch (RuntimeException e) {
            System.err.println("error: " + e);
            Runtime.getRuntime().halt(1);
        }
    }

    private static CompletableFuture<Void> submit(Session akkord, String name, Task<Layer> last) {
        GraphHandle<Layer> graph = akkord.submit(last, GraphOptions.DEFAULT.withId(name));
        System.out.println("submitted " + name);
        return graph.result()
                .handleAsync((layer, failure) -> failure != null
                        ? "failed " + name + " " + failure.toString().replace('\n', ' ')
                        : (layer.isRight(name) ? "right " : "wrong ") + name)
                .thenAccept(System.out::println)
                .toCompletableFuture();
    }

    private static Task<Layer> round(String witness, Layer from) {
        List<Task<byte[]>> layer = from.values().stream().map(Task::literal).toList();
        for (int first = from.next(); first < from.next() + ROUND; first += WIDTH) {
            List<Task<byte[]>> next = new ArrayList<>();
            for (int i = 0; i < WIDTH; i++) {
                Task<byte[]> cell = Task.combine(new Cell(witness, first + i), layer.get(i), layer.get((i + 1) % WIDTH))
                        .withKey("cell-" + (first + i));
                next.add((first + i) % ROUND == STORED ? cell.checkpointed() : cell);
            }
            layer = next;
        }
        return Task.combine(Layer::new, Task.literal(from.next() + ROUND), Task.gather(layer));
    }

    private static byte[] value(int cell, byte[] left, byte[] right) {
        int size = switch (cell % ROUND) {
            case LARGER, STORED -> 2048;
            case LARGEST -> 256 * 1024;
            default -> 32;
        };
        try {
            MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
            sha256.update(ByteBuffer.allocate(Integer.BYTES).putInt(cell).array());
            sha256.update(left);
            byte[] digest = sha256.digest(right);
            ByteBuffer value = ByteBuffer.allocate(size);
            while (value.hasRemaining()) {
                value.put(digest);
            }
            return value.array();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    /** @param next the number of the first cell behind it */
    public record Layer(int next, List<byte[]> values) {

        static Layer first(String graph) {
            return new Layer(0, Collections.nCopies(WIDTH, graph.getBytes(StandardCharsets.UTF_8)));
        }

        /** Whether it is what one thread computes without a graph. */
        boolean isRight(String graph) {
            byte[][] layer = first(graph).values().toArray(byte[][]::new);
            for (int first = 0; first < next; first += WIDTH) {
                byte[][] before = layer.clone();
                for (int i = 0; i < WIDTH; i++) {
                    layer[i] = value(first + i, before[i], before[(i + 1) % WIDTH]);
                }
            }
            return next > 0 && Arrays.deepEquals(layer, values.toArray());
        }
    }

    public record Cell(String witness, int number) implements Operation2<byte[], byte[], byte[]> {

        @Override
        public byte[] apply(byte[] left, byte[] right) throws IOException, InterruptedException {
            String line = number + " " + System.currentTimeMillis() + "\n";
            Files.writeString(Path.of(witness), line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
            TimeUnit.MILLISECONDS.sleep(MILLIS);
            return value(number, left, right);
        }
    }

    /** One more round and a timer, until there is the file {@code end}. */
    public record Rounds(String witness, String end) implements Operation1<Layer, Task<Layer>> {

        @Override
        public Task<Layer> apply(Layer layer) {
            return Files.exists(Path.of(end))
                    ? Task.literal(layer)
                    : round(witness, layer).delayedBy(Duration.ofMillis(MILLIS)).flatMap(this);
        }
    }
}
