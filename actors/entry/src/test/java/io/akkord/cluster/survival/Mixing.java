package io.akkord.cluster.survival;

import io.akkord.api.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A graph in which every result depends on all before it, a quarter of them too large for the journal. */
public final class Mixing {

    private static final int SMALL = 16;
    private static final int LARGE = 3000;

    private Mixing() {}

    public static byte[] root(int seed) {
        byte[] value = new byte[seed % 4 == 0 ? LARGE : SMALL];
        Arrays.fill(value, (byte) (seed * 31 + 7));
        return value;
    }

    /** Takes {@code millis}, then mixes its inputs; the result is as long as the first. */
    public static byte[] mix(byte[] left, byte[] right, int millis) {
        long until = System.nanoTime() + millis * 1_000_000L;
        while (System.nanoTime() < until) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
        byte[] mixed = left.clone();
        for (int i = 0; i < mixed.length; i++) {
            mixed[i] = (byte) (mixed[i] * 3 + right[i % right.length] + i);
        }
        return mixed;
    }

    /** As {@link #mix}, once a file is there. */
    public static byte[] mixBehind(byte[] left, byte[] right, String gate) {
        Straggling.await(Path.of(gate));
        return mix(left, right, 0);
    }

    public static int digest(List<byte[]> row) {
        int digest = 1;
        for (byte[] value : row) {
            digest = digest * 31 + Arrays.hashCode(value);
        }
        return digest;
    }

    /** As {@link #mix}, and fails when it runs a second time: it makes a file. */
    public static byte[] mixOnce(byte[] left, byte[] right, int millis, String trace) throws IOException {
        Files.createFile(Path.of(trace));
        return mix(left, right, millis);
    }

    /** One task of a row; its number is that of its layer and place. */
    private interface Step {
        Task<byte[]> of(Task<byte[]> left, Task<byte[]> right, int layer, int place);
    }

    /** The graph; {@code salt} makes it another one. */
    public static Task<Integer> graph(int layers, int width, int millis, int salt) {
        return graph(
                layers,
                width,
                salt,
                (left, right, layer, place) -> Task.combine(Mixing::mix, left, right, Task.literal(millis)));
    }

    /** The same, whose middle layer waits until a file is there: whatever happens before that happens in the middle. */
    public static Task<Integer> graph(int layers, int width, int millis, int salt, Path gate) {
        return graph(
                layers,
                width,
                salt,
                (left, right, layer, place) -> layer == layers / 2
                        ? Task.combine(Mixing::mixBehind, left, right, Task.literal(gate.toString()))
                        : Task.combine(Mixing::mix, left, right, Task.literal(millis)));
    }

    /** The same, which fails if a task but the first row runs twice; its tasks leave traces in the directory. */
    public static Task<Integer> graphOnce(int layers, int width, int millis, int salt, Path traces) {
        return graph(
                layers,
                width,
                salt,
                (left, right, layer, place) -> Task.combine(
                        Mixing::mixOnce,
                        left,
                        right,
                        Task.literal(millis),
                        Task.literal(
                                traces.resolve(salt + "-" + layer + "-" + place).toString())));
    }

    private static Task<Integer> graph(int layers, int width, int salt, Step step) {
        List<Task<byte[]>> row = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            row.add(Task.call(Mixing::root, i + salt * 4));
        }
        for (int layer = 1; layer < layers; layer++) {
            List<Task<byte[]>> next = new ArrayList<>();
            for (int i = 0; i < width; i++) {
                next.add(step.of(row.get(i), row.get((i + 1) % width), layer, i));
            }
            row = next;
        }
        return Task.gather(row).map(Mixing::digest);
    }

    /** The same computed one after the other. */
    public static int sequentially(int layers, int width, int salt) {
        List<byte[]> row = new ArrayList<>();
        for (int i = 0; i < width; i++) {
            row.add(root(i + salt * 4));
        }
        for (int layer = 1; layer < layers; layer++) {
            List<byte[]> next = new ArrayList<>();
            for (int i = 0; i < width; i++) {
                next.add(mix(row.get(i), row.get((i + 1) % width), 0));
            }
            row = next;
        }
        return digest(row);
    }
}
