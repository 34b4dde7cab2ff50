package io.akkord.learn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.Session;
import io.akkord.array.Chunked;
import io.akkord.array.ChunkedArrays;
import io.akkord.array.Create;
import io.akkord.bag.Bags;
import io.akkord.execution.inline.InlineSession;
import io.akkord.learn.data.Dataset;
import io.akkord.learn.data.Examples;
import io.akkord.learn.data.Layout;
import io.akkord.learn.data.LearnException;
import io.akkord.learn.data.internal.Partition;
import io.akkord.storage.internal.testkit.Warnings;
import io.akkord.table.Table;
import io.akkord.table.Tables;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DatasetsTest {

    public record Sale(String city, Optional<Integer> amount, boolean paid, double price) {}

    private final Session session = new InlineSession();
    private final Datasets datasets = Datasets.in(session);
    private final Tables tables = Tables.in(session);

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        session.close();
    }

    private Table csv(String text) throws IOException {
        return tables.csv(Files.writeString(folder.resolve("rows.csv"), text).toString());
    }

    @Test
    void aTableGivesNumbersTextsLabelsAndWeightsWithNullAsMissing() throws IOException {
        Table table = csv("size,city,new,w,kind\n1.5,Ulm,true,2,10\n,,false,1,9\n3,Bonn,,4,10\n");
        Dataset data = datasets.of(table).weights("w").classes("kind");

        assertThat(data.layout()).isEqualTo(Layout.of(List.of("size", "new"), List.of("city")));
        assertThat(data.target().classes()).containsExactly("9", "10");
        assertThat(data.gap()).contains("\"size\" is missing in row 2");
        Examples all = session.compute(data.whole());
        assertThat(Arrays.toString(all.rows().numbers())).isEqualTo("[1.5, 1.0, NaN, 0.0, 3.0, NaN]");
        assertThat(all.rows().texts()).containsExactly(List.of("Ulm", "", "Bonn"));
        assertThat(all.labels()).containsExactly(1, 0, 1);
        assertThat(all.weights()).containsExactly(2, 1, 4);
    }

    @Test
    void aLargePartitionOfATableIsCutAndKeepsItsOrder() {
        Table table = tables.sql("select i as a, -i as b, 2 * i as y from range(5000) t(i)");
        Dataset data =
                datasets.withPartitionBytes(32_000).of(table).features("b", "a").number("y");

        assertThat(data.partitions()).extracting(Partition::count).containsExactly(1000, 1000, 1000, 1000, 1000);
        Examples all = session.compute(data.whole());
        assertThat(all.rows().row(4321)).containsExactly(-4321, 4321);
        assertThat(all.labels())
                .isEqualTo(IntStream.range(0, 5000).mapToDouble(i -> 2 * i).toArray());
    }

    @Test
    void columnsThatCannotBeLearntFromAreRefusedByName() throws IOException {
        Table table = csv("day,size,kind\n2026-01-02,1,a\n2026-01-03,2,\n");

        assertThatThrownBy(() -> datasets.of(table.with("day", "[day]")).classes("kind"))
                .hasMessageContaining("\"day\" is a DATE[]");
        assertThatThrownBy(() -> datasets.of(table).features("size").number("kind"))
                .hasMessageContaining("give it as classes");
        assertThatThrownBy(() -> datasets.of(table).features("size").number("size"))
                .hasMessageContaining("cannot be a feature");
        assertThatThrownBy(() -> datasets.of(table).classes("kinds")).hasMessageContaining("did you mean \"kind\"");
        assertThatThrownBy(() -> datasets.of(table).features("size").classes("kind"))
                .hasMessageContaining("missing in row 2");
        assertThatThrownBy(() ->
                        datasets.of(table.where("size > 2")).features("size").classes("kind"))
                .hasMessage("the data has no rows");
    }

    @Test
    void aNameGivesAnEqualDatasetUntilTheFileChangesAndThenNeverTheOldOne() throws IOException {
        Table table = csv("size,kind\n1,a\n2,b\n");
        Dataset first = datasets.named("sizes").of(table).classes("kind");
        assertThat(datasets.named("sizes").of(table).classes("kind")).isEqualTo(first);

        Table changed = csv("size,kind\n1,a\n20,b\n");
        assertThatThrownBy(() -> datasets.named("sizes").of(changed).classes("kind"))
                .isInstanceOf(LearnException.class)
                .hasMessageContaining("its files have changed");

        first.delete(session);
        assertThat(datasets.named("sizes").of(changed).classes("kind")).isNotEqualTo(first);
    }

    @Test
    void recordsOfABagAreRows() {
        List<Sale> sales =
                List.of(new Sale("Ulm", Optional.of(2), true, 0.1), new Sale("Bonn", Optional.empty(), false, 7));
        Examples all = session.compute(datasets.of(Bags.in(session).of(sales, 2), Sale.class)
                .number("price")
                .whole());

        assertThat(Arrays.toString(all.rows().numbers())).isEqualTo("[2.0, 1.0, NaN, 0.0]");
        assertThat(all.labels()).containsExactly(0.1, 7);
    }

    @Test
    void arraysInAnyChunksGiveTheSameRowsAsJavaArrays() {
        double[][] rows = IntStream.range(0, 10)
                .mapToObj(i -> new double[] {4 * i, 4 * i + 1, 4 * i + 2, 4 * i + 3})
                .toArray(double[][]::new);
        int[] labels = IntStream.range(0, 10).map(i -> i % 3).toArray();
        Chunked chunked = Create.arange(40).reshape(10, 2, 2).rechunk(3, 1, 2);
        Datasets small = datasets.withPartitionBytes(200);

        Dataset given = small.of(rows).shape(2, 2).classes(labels);
        Dataset computed = small.of(chunked).classes(Create.of(labels).rechunk(7));

        assertThat(computed.layout()).isEqualTo(given.layout());
        assertThat(computed.partitions()).hasSameSizeAs(given.partitions()).hasSize(3);
        assertThat(session.compute(computed.whole()))
                .usingRecursiveComparison()
                .isEqualTo(session.compute(given.whole()));
    }

    @Test
    void wrongShapesAreRefusedWhereTheyAreGiven() {
        ArrayData rows = datasets.of(new double[][] {{1, 2}, {3, 4}});

        assertThatThrownBy(() -> datasets.of(new double[][] {{1, 2}, {3}})).hasMessageContaining("row 2 has 1 numbers");
        assertThatThrownBy(() -> rows.number()).hasMessageContaining("0 labels for 2 rows");
        assertThatThrownBy(() -> rows.weights(1)).hasMessageContaining("1 weights for 2 rows");
        assertThatThrownBy(() -> rows.names("a")).hasMessageContaining("1 names for 2 numbers");
        assertThatThrownBy(() -> rows.shape(3)).hasMessageContaining("cannot have the shape [3]");
        assertThatThrownBy(() -> datasets.of(Create.ones(5))).hasMessageContaining("shape (5,)");
        assertThatThrownBy(() -> datasets.of(Create.ones(5, 2)).number(Create.ones(5, 1)))
                .hasMessageContaining("shape (5, 1)");
    }

    /** Two pixels wide and one high. */
    static void image(Path file, int left, int right) throws IOException {
        BufferedImage image = new BufferedImage(2, 1, BufferedImage.TYPE_INT_RGB);
        image.setRGB(0, 0, left);
        image.setRGB(1, 0, right);
        Files.createDirectories(file.getParent());
        ImageIO.write(image, "png", file.toFile());
    }

    @Test
    void imagesAreRowsOfChannelsWithTheirFolderAsClassAndDamagedOnesAreNamed() throws IOException {
        image(folder.resolve("warm/2026/_a.png"), 0xff0000, 0x003300);
        image(folder.resolve("cold/b.png"), 0x0000ff, 0xffffff);
        image(folder.resolve(".thumbnails/c.png"), 0, 0);
        Files.writeString(folder.resolve("cold/broken.jpg"), "no image");
        ImageData images = datasets.withPartitionBytes(1).images(folder.toString(), 2, 1);

        assertThatThrownBy(images::classes).isInstanceOf(LearnException.class).hasMessageContaining("broken.jpg");
        List<String> damage = new ArrayList<>();
        Dataset data = images.skippingDamaged(damage::add).classes();

        assertThat(damage).singleElement().asString().contains("broken.jpg");
        assertThat(data.layout().shape()).containsExactly(3, 1, 2);
        assertThat(data.target().classes()).containsExactly("cold", "warm");
        assertThat(session.compute(data.whole()).rows().numbers())
                .containsExactly(0, 1, 0, 1, 1, 1, 1, 0, 0, 0.2, 0, 0);

        image(folder.resolve("stray.png"), 0, 0);
        assertThatThrownBy(images::classes).hasMessageContaining("stray.png has no class");
    }

    @Test
    void aNamedDatasetIsRefusedIfItsArrayFilesHaveChanged() {
        ChunkedArrays arrays = ChunkedArrays.in(session);
        arrays.writeZarr(Create.ones(4, 2), folder.toString());
        Runnable create =
                () -> datasets.named("rows").of(arrays.zarr(folder.toString())).unlabelled();
        create.run();
        create.run();

        arrays.overwrite().writeZarr(Create.ones(4, 2).plus(1), folder.toString());

        assertThatThrownBy(create::run)
                .isInstanceOf(LearnException.class)
                .hasMessageContaining("have changed, such as " + folder);
    }

    @Test
    void integersThatADoubleRoundsAreReportedInFeaturesAndLabels() {
        Table table = tables.sql("select i, (1::bigint << 53) + i as id, 1e20::double as large from range(4) t(i)");

        assertThat(Warnings.during(() -> datasets.of(table).number("i")))
                .contains("\"id\" has integers")
                .doesNotContain("\"large\"");
        assertThat(Warnings.during(() -> datasets.of(table).times("i").number("id")))
                .contains("\"id\" has integers");
        assertThat(Warnings.during(() -> datasets.of(table).classes("id"))).isEmpty();
        assertThat(Warnings.during(
                        () -> datasets.of(Create.arange(4).plus(1L << 53).reshape(2, 2))
                                .unlabelled()))
                .contains("has integers");
    }
}
