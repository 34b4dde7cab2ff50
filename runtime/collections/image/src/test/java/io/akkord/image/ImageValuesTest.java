package io.akkord.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.akkord.api.GraphRejectedException;
import io.akkord.api.Session;
import io.akkord.bag.Bag;
import io.akkord.bag.Bags;
import io.akkord.execution.inline.InlineSession;
import io.akkord.image.internal.EncodedImage;
import io.akkord.image.raster.Box;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Mask;
import io.akkord.image.raster.Raster;
import io.akkord.storage.Storage;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import javax.imageio.IIOImage;
import javax.imageio.ImageIO;
import javax.imageio.ImageWriter;
import javax.imageio.stream.ImageOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ImageValuesTest {

    private final Session session = new InlineSession();
    private final Images images = Images.in(session);

    @TempDir
    private Path folder;

    @AfterEach
    void close() {
        session.close();
    }

    private static Raster noise(int width, int height, int channels) {
        Raster raster = Raster.black(width, height, channels);
        new Random(width).nextBytes(raster.pixels());
        return raster;
    }

    private String root() {
        return Storage.absolute(folder.resolve("photos").toString());
    }

    private void photos(String... names) throws IOException {
        for (int i = 0; i < names.length; i++) {
            Path file = Path.of(root(), names[i]);
            Files.createDirectories(file.getParent());
            Files.write(file, Image.of("", noise(i + 1, 2, 3)).bytes());
        }
    }

    private List<String> names(Bag<Image> bag) {
        String root = root();
        return bag.map(image -> image.relativeTo(root).name()).toList();
    }

    @Test
    void aDerivedImageLosesNoSampleInGreyInColourOrWithSixteenBits() {
        Raster deep = Raster.of16Bits(2, 1, 3, new short[] {1, 2, 3, 300, 4000, -1});

        for (Raster raster : List.of(noise(5, 3, 1), noise(7, 2, 3), deep)) {
            assertThat(Image.of("", raster).with(new ImageStep.Turn(1)).raster(new ImageStep.Turn(-1)))
                    .isEqualTo(raster);
        }
    }

    @Test
    void oneRuleFindsTheFilesOfDirectoriesPatternsAndListsAndReportsTheOthers() throws IOException {
        photos("_DSC1.JPG", "a.png", "deep/er/b.jpg", "notes.txt", ".cache/c.png", "._a.png");
        List<String> leftOut = new ArrayList<>();

        assertThat(names(images.onLeftOut(leftOut::add).read(root())))
                .containsExactly("_DSC1.JPG", "a.png", "deep/er/b.jpg")
                .isEqualTo(names(images.read(root() + "/**")));
        assertThat(leftOut).containsExactly(root() + "/._a.png", root() + "/.cache/c.png", root() + "/notes.txt");
        assertThat(names(images.read(List.of(root() + "/**/*.jpg", root() + "/a.png", root() + "/.cache/*"))))
                .containsExactly("deep/er/b.jpg", "a.png", ".cache/c.png");
        assertThat(Images.files(root()).leftOut()).contains(root() + "/deep/", root() + "/notes.txt");
    }

    @Test
    void aHeicPhotoIsRefusedByNameAndNeverDroppedInSilence() throws IOException {
        Files.createDirectories(Path.of(root()));
        Files.writeString(Path.of(root(), "IMG_1.HEIC"), "\0\0\0\30ftypheic\0\0\0\0mif1heic");

        assertThat(images.read(root())
                        .map(image -> image.process(Image::width).damage())
                        .toList())
                .singleElement()
                .asString()
                .contains("IMG_1.HEIC", "it is HEIC", "convert it to JPEG");
        assertThat(images.list(root())).hasSize(1);
    }

    @Test
    void onlyTheDamageOfTheImageItselfBecomesAResult() {
        Image broken = new Image("broken", new byte[9]);
        Image whole = Image.of("whole", noise(4, 4, 1));

        assertThat(broken.process(Image::raster).damage()).contains("broken");
        assertThatThrownBy(() -> whole.process(image -> broken.raster())).hasMessageContaining("broken");
        assertThatThrownBy(() -> whole.process(image -> image.raster(new ImageStep.Crop(3, 3, 2, 2))))
                .hasMessageContaining("the image whole: the crop");
    }

    @Test
    void anImageOfAPipelineNeverComesWithoutItsSteps() throws IOException {
        byte[] whole = Image.of("", noise(64, 64, 3)).encode("jpg", 90, true);
        Files.write(folder.resolve("cut.jpg"), Arrays.copyOf(whole, whole.length / 2));

        Image cut = images.read(Images.files(folder.toString()).with(new ImageStep.Crop(0, 0, 8, 8)))
                .toList()
                .get(0);

        assertThat(cut.process(Image::width).damage()).contains("cut.jpg", "damaged");
    }

    @Test
    void cropsAreRoundedClippedAndWrittenUnderTheirPositions() {
        Image photo = Image.of("/in/photo.jpg", noise(20, 10, 3));
        List<Box> boxes = List.of(new Box("a", 1, 2.4, 0.6, 5, 3), new Box("b", 1, 15, -4, 30, 9));

        List<Saved> saved = images.write(
                Bags.in(session).of(List.of(photo)).flatMap(each -> each.crops(boxes)), folder.toString(), "png");

        assertThat(saved)
                .extracting(file -> Path.of(file.file()).getFileName().toString())
                .containsExactly("photo-2-1-5-3.png", "photo-15-0-5-5.png");
        assertThat(images.read(saved.get(1).file()).toList().get(0).raster())
                .isEqualTo(photo.raster(new ImageStep.Crop(15, 0, 5, 5)));
        assertThatThrownBy(() -> photo.crops(List.of(new Box("c", 1, 20, 0, 3, 3))))
                .hasMessageContaining("is outside");
    }

    @Test
    void aWriteCanBeRepeatedButNeverLosesAnImageOrASource() throws IOException {
        photos("a/1.png", "b/1.png");
        String root = root();
        String out = folder + "/out";
        Bag<Image> photos = images.read(root);
        Bag<Image> relative = photos.map(image -> image.relativeTo(root));

        assertThat(images.write(relative, out, "png")).isEqualTo(images.write(relative, out, "png"));
        assertThat(Path.of(out, "b", "1.png")).exists();
        assertThatThrownBy(() -> images.write(photos, out + "2", "png"))
                .hasMessageContaining("exists with other content");
        assertThatThrownBy(() -> images.overwrite().write(photos, out + "3", "png"))
                .hasMessageContaining("were both written to");
        for (Bag<Image> own : List.of(relative, relative.repartition(2), images.read(Images.files(root + "/a")))) {
            assertThatThrownBy(() -> images.overwrite().write(own, root, "png"))
                    .hasMessageContaining("could be overwritten while it is read");
        }
        assertThat(images.write(relative, root, "bmp")).hasSize(2);
        assertThat(images.write(relative.map(image -> image.withName("../" + image.width())), out, "png"))
                .allSatisfy(
                        saved -> assertThat(Path.of(saved.file()).getParent()).isEqualTo(Path.of(out)));
    }

    @Test
    void aLargeJpegIsDecodedOnlyAtTheScaleThatItsFirstStepNeeds() throws IOException {
        Raster large = Raster.black(2400, 1800, 1);
        Arrays.fill(large.pixels(), large.pixels().length / 2, large.pixels().length, (byte) 200);
        Image photo =
                Image.read(Image.of("", large).write(folder + "/large.jpg").file());
        EncodedImage encoded = new EncodedImage("", photo.bytes());

        assertThat(List.of(
                        encoded.reductionFor(100, 100), encoded.reductionFor(300, 225), encoded.reductionFor(900, 9)))
                .containsExactly(8, 4, 1);
        assertThat(photo.raster(new ImageStep.Resize(1, 2, ImageStep.Filter.AREA))
                        .pixels())
                .containsExactly(0, 200);
        assertThat(photo.width()).isEqualTo(2400);
    }

    @Test
    void boxesMasksAndCaptionsChangeOnlyTheirOwnPixels() {
        Image black = Image.of("black", Raster.black(100, 100, 1));
        Raster boxed =
                black.withBoxes(List.of(new Box("cat", 1, 20, 40, 200, 30))).raster();
        Mask lower = new Mask(100, 100, List.of("sky", "sea"), new int[] {0, 5000, 1, 5000});
        Raster tinted = black.withMask(lower).raster();
        Raster captioned = black.withCaption("Müller").raster();

        assertThat(List.of(
                        boxed.sample(20, 55, 1),
                        boxed.sample(99, 69, 1),
                        tinted.sample(0, 50, 1),
                        captioned.sample(0, 0, 1)))
                .doesNotContain(0);
        assertThat(List.of(
                        boxed.sample(21, 55, 1),
                        boxed.sample(19, 55, 1),
                        tinted.sample(99, 49, 1),
                        captioned.sample(0, 30, 1)))
                .containsOnly(0);
        assertThatThrownBy(() -> Image.of("small", noise(9, 9, 3)).withMask(lower))
                .hasMessageContaining("the mask has 100x100");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tiff", "gif"})
    void aFileWithSeveralPagesIsRefusedUnlessTheFirstIsAskedFor(String format) throws IOException {
        Path several = withPages(format, 2);
        Image image = Image.read(several.toString());
        List<ImageStep> first = List.of(new ImageStep.FirstPage());

        assertThatThrownBy(image::raster).hasMessageContainingAll("several pages", "FirstPage");
        assertThatThrownBy(() -> LargeImages.open(several, 8)).hasMessageContaining("several pages");
        assertThat(image.raster(new ImageStep.FirstPage()))
                .isEqualTo(Image.read(withPages(format, 1).toString()).raster());
        assertThat(LargeImages.open(several.toString(), 8, first).shape()).startsWith(4, 4);
    }

    @Test
    void aTiffFileIsSplitIntoItsPages() throws IOException {
        Image single = Image.read(withPages("tiff", 1).toString());

        assertThat(Image.read(withPages("tiff", 3).toString())
                        .withName("a.b/fax.tif")
                        .pages())
                .extracting(page -> page.name() + " " + page.width())
                .containsExactly("a.b/fax-1.tif 4", "a.b/fax-2.tif 5", "a.b/fax-3.tif 6");
        assertThat(single.pages()).containsExactly(single);
        assertThatThrownBy(Image.read(withPages("gif", 2).toString())::pages).hasMessageContaining("only a TIFF file");
    }

    @Test
    void aNamedJobIsRefusedIfItsInputOrOutputHasChanged() throws IOException {
        String input = folder.resolve("in").toString();
        String output = folder.resolve("out").toString();
        Image.of("a", noise(4, 4, 1)).write(input + "/a.png");
        Runnable write = () -> images.named("write").write(images.read(input), output, "png");
        Runnable tasks = () -> session.compute("tasks", Images.files(input).rasters());
        List.of(write, write, tasks, tasks).forEach(Runnable::run);

        Image.of("a", noise(3, 3, 1)).replace(output + "/a.png");
        assertThatThrownBy(write::run).hasMessageContaining("has been overwritten");
        Files.delete(Path.of(output, "a.png"));
        assertThatThrownBy(write::run).hasMessageContaining("a.png has been deleted");
        Image.of("a", noise(5, 5, 1)).replace(input + "/a.png");
        assertThatThrownBy(tasks::run).isInstanceOf(GraphRejectedException.class);
    }

    private Path withPages(String format, int pages) throws IOException {
        Path file = folder.resolve(pages + "." + format);
        ImageWriter writer = ImageIO.getImageWritersByFormatName(format).next();
        try (ImageOutputStream out = ImageIO.createImageOutputStream(file.toFile())) {
            writer.setOutput(out);
            writer.prepareWriteSequence(null);
            for (int page = 0; page < pages; page++) {
                writer.writeToSequence(
                        new IIOImage(new BufferedImage(4 + page, 4, BufferedImage.TYPE_BYTE_GRAY), null, null), null);
            }
            writer.endWriteSequence();
        }
        return file;
    }

    @Test
    void aFormatWithEightBitsIsRefusedForSixteen() throws IOException {
        Image deep = Image.of("deep", Raster.of16Bits(2, 1, 1, new short[] {300, 4000}));
        String bitmap = folder.resolve("a.bmp").toString();

        assertThatThrownBy(() -> deep.write(bitmap)).hasMessageContainingAll("deep", "keeps only 8", "EightBits");
        deep.with(new ImageStep.EightBits()).write(bitmap);
        assertThat(Image.read(bitmap).raster().pixels()).containsExactly(1, 15);
    }
}
