package io.akkord.samples.bench.steps;

import io.akkord.Akkord;
import io.akkord.api.Session;
import io.akkord.api.Step;
import io.akkord.api.Task;
import io.akkord.api.Workflow;
import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Akkord's program in the benchmark, which answers a {@link StepsProcess}. System properties select its journal. */
public final class AkkordSteps implements Callers.Workflows {

    private final Session akkord;

    AkkordSteps(Session akkord) {
        this.akkord = akkord;
    }

    public static void main(String[] arguments) throws IOException {
        try (BufferedReader in = new BufferedReader(
                        new InputStreamReader(new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8));
                PrintStream out =
                        new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
                Session akkord = Akkord.local()) {
            in.lines().map(new Callers(new AkkordSteps(akkord))::answer).forEach(out::println);
        }
    }

    @Override
    public int run(String workload, String name, int steps) {
        return switch (Workload.valueOf(workload)) {
            case ONE_EFFECT -> akkord.compute(name, effect(steps));
            case FLAT_MAP -> akkord.compute(name, chain(steps));
            case STEP_BY_STEP -> akkord.compute(name, Task.call(AkkordSteps::body, steps));
            case TUTORIAL ->
                akkord.submit(name, Task.call(AkkordSteps::countdown, steps)).await();
        };
    }

    private static Task<Integer> effect(int left) {
        return Task.call(AkkordSteps::countDown, left).effect();
    }

    public static int countDown(int left) {
        return Callers.countDown(left);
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

    @Workflow("countdown")
    public static int countdown(int steps) {
        int left = steps;
        for (int step = 0; step < steps; step++) {
            left = Session.current().compute(Task.call(AkkordSteps::step, left));
        }
        return left;
    }

    @Step("count-down")
    public static int step(int left) {
        return Callers.countDown(left);
    }
}
