package io.akkord.samples.bench.learn;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.samples.learn.Clouds;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.stream.DoubleStream;

/** The rows of the benchmark as CSV, with the label last. */
final class CloudsFile {

    private static final Clouds CLOUDS = new Clouds(20);

    private CloudsFile() {}

    static long write(int count, long seed, String file) throws IOException {
        Examples examples = CLOUDS.rows(count, seed);
        StringBuilder text = new StringBuilder(
                String.join(",", Layout.ofShape(CLOUDS.width()).numbers()));
        text.append(',').append(Clouds.TARGET.name()).append('\n');
        for (int row = 0; row < count; row++) {
            DoubleStream.of(examples.rows().row(row))
                    .forEach(number -> text.append(number).append(','));
            text.append(examples.stratum(row)).append('\n');
        }
        Storage.guarded().write(file, Storage.Content.of(text.toString().getBytes(StandardCharsets.UTF_8)));
        return count;
    }
}
