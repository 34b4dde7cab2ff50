package io.akkord.samples.learn;

import io.akkord.api.Session;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.Rows;
import io.akkord.learn.data.Target;
import io.akkord.learn.data.internal.Intake;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Public data that comes with the samples, as CSV with the class in the last column. SOURCES.md beside it says whose it is. */
public enum SampleData {
    /** 1,797 handwritten digits, as images of 1 x 8 x 8 with values from 0 to 16. */
    DIGITS("digits", "digit"),
    /** 178 wines of three cultivars, by 13 measurements. */
    WINE("wine", "cultivar"),
    /** 569 tumours, benign or malignant, by 30 measurements. */
    BREAST_CANCER("breast-cancer", "diagnosis");

    private final String title;
    private final String label;

    SampleData(String title, String label) {
        this.title = title;
        this.label = label;
    }

    /** @throws IllegalArgumentException unless it is {@code digits}, {@code wine} or {@code breast-cancer} */
    public static SampleData named(String title) {
        return Stream.of(values())
                .filter(data -> data.title.equals(title))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "there is no sample data \"" + title + "\"; give one of " + List.of(values())));
    }

    /** The name of the column with the classes. */
    public String label() {
        return label;
    }

    /** Writes it into a folder, which is made if need be, as {@code digits.csv} and so on. */
    public Path file(Path folder) throws IOException {
        return Files.writeString(Files.createDirectories(folder).resolve(title + ".csv"), text());
    }

    /** All rows as one partition; each call gives an equal dataset. */
    public Dataset in(Session session) {
        return new Intake(session, layout(), Target.classes(label)).given(List.of(examples()));
    }

    public Layout layout() {
        List<String> header = List.of(text().lines().findFirst().orElseThrow().split(","));
        List<String> names = header.subList(0, header.size() - 1);
        return this == DIGITS ? new Layout(List.of(1, 8, 8), names, List.of()) : Layout.of(names, List.of());
    }

    /** All rows, in the order of the file. */
    public Examples examples() {
        List<String[]> lines =
                text().lines().skip(1).map(line -> line.split(",")).toList();
        int width = lines.get(0).length - 1;
        double[] numbers = lines.stream()
                .flatMap(fields -> Arrays.stream(fields, 0, width))
                .mapToDouble(Double::parseDouble)
                .toArray();
        return Examples.ofClasses(
                Rows.of(lines.size(), width, numbers),
                lines.stream().map(fields -> fields[width]).toList());
    }

    private String text() {
        try (InputStream bytes = Objects.requireNonNull(SampleData.class.getResourceAsStream(title + ".csv"), title)) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException damaged) {
            throw new UncheckedIOException(damaged);
        }
    }

    /** As {@link #named} takes it. */
    @Override
    public String toString() {
        return title;
    }
}
