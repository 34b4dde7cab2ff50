package io.akkord.samples.futures;

import io.akkord.api.RetryPolicy;
import io.akkord.api.Session;
import io.akkord.api.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Adds up each file of lines {@code item,cents}, and writes a report; a run that was killed goes on under its name. */
public final class SalesEtl {
    private static final RetryPolicy DISK = RetryPolicy.tries(3).on(IOException.class);

    private SalesEtl() {}

    public static String total(String file) throws IOException {
        long cents = Files.readAllLines(Path.of(file)).stream()
                .mapToLong(line -> Long.parseLong(line.split(",")[1]))
                .sum();
        return Path.of(file).getFileName() + "," + cents;
    }

    /** Writes the same in every try. */
    public static int load(List<String> totals, String report) throws IOException {
        Files.write(Path.of(report), totals);
        return totals.size();
    }

    public static int run(Session akkord, String name, List<String> files, String report) {
        List<Task<String>> totals = files.stream()
                .map(file -> Task.call(SalesEtl::total, file).withRetry(DISK))
                .toList();
        Task<Integer> loaded = Task.combine(SalesEtl::load, Task.gather(totals), report);
        return akkord.compute(name, loaded.effect());
    }
}
