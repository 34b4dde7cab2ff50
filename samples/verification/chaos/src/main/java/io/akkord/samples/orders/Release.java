package io.akkord.samples.orders;

import io.akkord.api.Task;
import io.akkord.samples.drill.CompiledProgram;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;

/** One version of the shop, compiled from its source with the edits of all deploys so far. */
record Release(int number, Path jar, Class<?> shop) {

    private static final String SHOP = "shop.Shop";

    /** What the deploys change, in turn. */
    private static final List<String> EDITS =
            List.of("an unrelated edit", "another retry policy", "a new record component");

    static Release compile(int number, Path directory) throws IOException, ReflectiveOperationException {
        String source = CompiledProgram.source(Release.class, "Shop");
        for (int deploy = 1; deploy <= number; deploy++) {
            source = edit(source, deploy);
        }
        Path jar = CompiledProgram.jar(directory.resolve("release-" + number), SHOP, source);
        Class<?> shop =
                new URLClassLoader(new URL[] {jar.toUri().toURL()}, Release.class.getClassLoader()).loadClass(SHOP);
        return new Release(number, jar, shop);
    }

    private static String edit(String source, int deploy) {
        String edited = switch ((deploy - 1) % EDITS.size()) {
            case 0 -> source.replaceFirst("\"Open [^\"]*\"", "\"Open on " + deploy + " more days\"");
            case 1 -> source.replaceFirst("tries\\(\\d+\\)", "tries(" + (3 + deploy) + ")");
            default ->
                source.replace("record Order(String name,", "record Order(String name, String note" + deploy + ",")
                        .replace("new Order(name,", "new Order(name, \"a note\",");
        };
        if (edited.equals(source)) {
            throw new IllegalStateException("deploy " + deploy + " has changed nothing in the shop's source");
        }
        return edited;
    }

    String change() {
        return EDITS.get((number - 1) % EDITS.size());
    }

    /** An order that is not to expire waits longer than any clock is set ahead. */
    Task<?> workflowOf(Order order, Path ledger) {
        Duration patience =
                order.fate() == Order.Fate.EXPIRED ? Duration.ofSeconds(2) : ChronoUnit.CENTURIES.getDuration();
        return task(
                "of",
                order.name(),
                ledger.toString(),
                order.fate() != Order.Fate.DECLINED,
                patience,
                order.number() % 2 == 1);
    }

    /** The task that a method of the shop makes. */
    Task<?> task(String method, Object... arguments) {
        try {
            return (Task<?>) Stream.of(shop.getMethods())
                    .filter(each -> each.getName().equals(method))
                    .findFirst()
                    .orElseThrow()
                    .invoke(null, arguments);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(
                    "release " + number + " cannot call " + method + " with " + List.of(arguments), e);
        }
    }
}
