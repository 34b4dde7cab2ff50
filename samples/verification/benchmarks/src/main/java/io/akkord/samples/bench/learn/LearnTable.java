package io.akkord.samples.bench.learn;

import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.internal.DataAccess;
import io.akkord.samples.learn.Clouds;
import io.akkord.storage.Storage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/** The generated tables of the benchmark. Each is a CSV file whose first column says in which of five folds a row is. */
enum LearnTable {
    CLOUDS(1, numbers(20), LearnTable::clouds),
    FEW_CLOUDS(0.2, numbers(20), LearnTable::clouds),
    LETTERS(0.2, numbers(16), count -> letters()),
    CUSTOMERS(2, "zip,age,spent,visits", count -> customers()),
    MESSAGES(0.2, "text", count -> messages()),
    PAYMENTS(1, "amount,hour,distance,tenure,abroad", count -> payments());

    static final int FOLDS = 5;

    /** Gives the features and the label of a row. */
    private interface Generator {
        String row(int number, Random random);
    }

    private final double share;
    private final String features;
    private final IntFunction<Generator> generators;

    /** @param share of the benchmark's number of rows, which the four training folds have */
    LearnTable(double share, String features, IntFunction<Generator> generators) {
        this.share = share;
        this.features = features;
        this.generators = generators;
    }

    String folder() {
        return name().toLowerCase(Locale.ROOT);
    }

    long write(int rows, String file) throws IOException {
        int count = (int) (rows * share * FOLDS / (FOLDS - 1));
        Generator generator = generators.apply(count);
        Random random = new Random(1);
        StringBuilder text = new StringBuilder("fold," + features + ",label\n");
        for (int row = 0; row < count; row++) {
            text.append(row % FOLDS)
                    .append(',')
                    .append(generator.row(row, random))
                    .append('\n');
        }
        Storage.guarded().write(file, Storage.Content.of(text.toString().getBytes(StandardCharsets.UTF_8)));
        return count;
    }

    private static String numbers(int width) {
        return String.join(",", Layout.ofShape(width).numbers());
    }

    private static String line(int label, double... features) {
        return DoubleStream.of(features).mapToObj(value -> value + ",").collect(Collectors.joining()) + label;
    }

    private static Generator clouds(int count) {
        Examples all = new Clouds(20).rows(count, 1);
        return (row, random) ->
                line(DataAccess.INSTANCE.stratum(all, row), all.rows().row(row));
    }

    /** Has 26 classes in ten styles each, with small whole numbers as features. */
    private static Generator letters() {
        double[] centres = normals(260 * 16);
        return (row, random) -> {
            int style = random.nextInt(260);
            return line(
                    style % 26,
                    IntStream.range(0, 16)
                            .mapToDouble(i -> Math.rint(8 + 2 * centres[style * 16 + i] + 1.2 * random.nextGaussian()))
                            .toArray());
        };
    }

    /** Has 1,000 postal codes of very different sizes, each with its own effect on the label. */
    private static Generator customers() {
        double[] effects = normals(1000);
        return (row, random) -> {
            int zip = (int) (effects.length * StrictMath.pow(random.nextDouble(), 2));
            int age = 18 + random.nextInt(60);
            double spent = Math.rint(100 * random.nextGaussian()) / 100;
            double odds = StrictMath.exp(2 * effects[zip] + (age - 48) / 30.0 + spent);
            return "z" + zip + ","
                    + line(random.nextDouble() < odds / (1 + odds) ? 1 : 0, age, spent, random.nextInt(5));
        };
    }

    /** Has short texts over 8,000 words by Zipf's law. A fifth is spam, in which some words come from another ranking. */
    private static Generator messages() {
        return (row, random) -> {
            boolean isSpam = random.nextInt(5) == 0;
            return IntStream.range(0, 5 + random.nextInt(25))
                    .map(i -> (int) StrictMath.pow(8000, random.nextDouble()))
                    .mapToObj(rank -> "w" + (isSpam && random.nextInt(3) == 0 ? rank * 37 % 8000 : rank))
                    .collect(Collectors.joining(" ", "", isSpam ? ",1" : ",0"));
        };
    }

    /** About one payment in 200 is a fraud: the largest amounts, distant payments at night, and a few without any sign. */
    private static Generator payments() {
        return (row, random) -> {
            double amount = Math.rint(1000 / StrictMath.pow(1 - random.nextDouble(), 2 / 3.0)) / 100;
            double distance = Math.rint(10 * StrictMath.exp(2 * random.nextGaussian()));
            int hour = random.nextInt(24);
            boolean isFraud = amount > 700 || (hour < 4 && distance > 600) || random.nextInt(5000) == 0;
            return line(isFraud ? 1 : 0, amount, hour, distance, random.nextInt(3650), random.nextInt(20) == 0 ? 1 : 0);
        };
    }

    private static double[] normals(int count) {
        return DoubleStream.generate(new Random(2)::nextGaussian).limit(count).toArray();
    }
}
