package io.akkord.samples.bench.steps;

import io.akkord.Akkord;
import io.akkord.api.AkkordException;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Akkord's program in the benchmark, which answers a {@link StepsProcess}. System properties select its journal. */
public final class AkkordSteps {

    private static final AtomicInteger EFFECTS = new AtomicInteger();

    private final Session akkord;
    private long workflows;

    AkkordSteps(Session akkord) {
        this.akkord = akkord;
    }

    public static void main(String[] arguments) throws IOException {
        try (BufferedReader in = new BufferedReader(
                        new InputStreamReader(new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8));
                PrintStream out =
                        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
                Session akkord = Akkord.local()) {
            AkkordSteps program = new AkkordSteps(akkord);
            in.lines().map(program::answer).forEach(out::println);
        }
    }

    String answer(String request) {
        String[] words = request.split(" ");
        StringBuilder answer = new StringBuilder(StepsProcess.ANSWER);
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(Long.parseLong(words[2]));
        do {
            answer.append(' ').append(time(Workload.valueOf(words[0]), Integer.parseInt(words[1])));
        } while (System.nanoTime() - end < 0);
        return answer.toString();
    }

    private long time(Workload workload, int steps) {
        String name = "steps-" + ++workflows;
        long began = System.nanoTime();
        Task<Integer> task =
                switch (workload) {
                    case ONE_EFFECT -> effect(steps);
                    case FLAT_MAP -> chain(steps);
                    case STEP_BY_STEP -> Task.call(AkkordSteps::body, steps);
                };
        int left = akkord.compute(name, task);
        long nanos = System.nanoTime() - began;
        int effects = EFFECTS.getAndSet(0);
        if (left != 0 || effects != steps) {
            throw new AkkordException(
                    name + " gave " + left + " after " + effects + " effects, instead of 0 after " + steps);
        }
        return nanos;
    }

    private static Task<Integer> effect(int left) {
        return Task.call(AkkordSteps::countDown, left).effect();
    }

    public static int countDown(int left) {
        EFFECTS.incrementAndGet();
        return left - 1;
    }

    public static Task<Integer> chain(int left) {
        return left == 0 ? Task.literal(0) : effect(left).flatMap(AkkordSteps::chain);
    }

    public static int body(int steps) {
        int left = steps;
        for (int step = 0; step < steps; step++) {
            left = Session.current().compute(effect(left));
        }
        return left;
    }
}
