package io.akkord.image;

import io.akkord.api.internal.WorkerCallable;
import io.akkord.image.feature.Feature;
import io.akkord.image.feature.KeyPoints;
import io.akkord.image.internal.kernel.Kernel;
import io.akkord.image.internal.kernel.OrbFeatures;
import io.akkord.image.internal.kernel.Picture;
import io.akkord.image.raster.ImageException;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.image.segment.Segmentation;
import io.akkord.image.segment.Segments;
import io.akkord.storage.Storage;
import io.akkord.storage.internal.store.Guard;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Locale;
import java.util.function.Function;

/** Contains the operations that process one image each. */
@WorkerCallable
final class ImageTasks {

    private ImageTasks() {}

    /** Reads an image file, applies the pipeline, and saves the result. */
    public static Processed<Saved> saveFile(Work work, String file, String target, int quality) {
        return onFile(work, file, picture -> save(work, picture, new Target(target, quality), false));
    }

    /** Like {@link #saveFile}, but also overwrites an existing file. */
    public static Processed<Saved> replaceFile(Work work, String file, String target, int quality) {
        return onFile(work, file, picture -> save(work, picture, new Target(target, quality), true));
    }

    /** Applies the pipeline to an in-memory image and saves the result. */
    public static Processed<Saved> saveRaster(Work work, String name, Raster raster, Target target) {
        return onRaster(work, name, raster, picture -> save(work, picture, target, false));
    }

    /** Like {@link #saveRaster}, but also overwrites an existing file. */
    public static Processed<Saved> replaceRaster(Work work, String name, Raster raster, Target target) {
        return onRaster(work, name, raster, picture -> save(work, picture, target, true));
    }

    /** Reads an image file, applies the pipeline, and returns the pixels. */
    public static Processed<Raster> rasterOfFile(Work work, String file) {
        return onFile(work, file, Picture::raster);
    }

    /** Applies the pipeline to an in-memory image and returns the pixels. */
    public static Processed<Raster> rasterOf(Work work, String name, Raster raster) {
        return onRaster(work, name, raster, Picture::raster);
    }

    /** Reads an image file, applies the pipeline, and segments the result. */
    public static Processed<Segments> segmentFile(Work work, String file, Segmentation way) {
        return onFile(work, file, picture -> way.of(picture.raster()));
    }

    /** Applies the pipeline to an in-memory image and segments the result. */
    public static Processed<Segments> segment(Work work, String name, Raster raster, Segmentation way) {
        return onRaster(work, name, raster, picture -> way.of(picture.raster()));
    }

    /** Reads an image file, applies the pipeline, and computes a feature vector. */
    public static Processed<float[]> describeFile(Work work, String file, Feature feature) {
        return onFile(work, file, picture -> feature.of(picture.raster()));
    }

    /** Applies the pipeline to an in-memory image and computes a feature vector. */
    public static Processed<float[]> describe(Work work, String name, Raster raster, Feature feature) {
        return onRaster(work, name, raster, picture -> feature.of(picture.raster()));
    }

    /** Reads an image file, applies the pipeline, and detects key points. */
    public static Processed<KeyPoints> keyPointsOfFile(Work work, String file, int most) {
        return onFile(work, file, picture -> OrbFeatures.of(picture, most));
    }

    /** Applies the pipeline to an in-memory image and detects key points. */
    public static Processed<KeyPoints> keyPoints(Work work, String name, Raster raster, int most) {
        return onRaster(work, name, raster, picture -> OrbFeatures.of(picture, most));
    }

    private static <T> Processed<T> onFile(Work work, String file, Function<Picture, T> end) {
        Picture read;
        try {

            read = Kernel.load().decode(file, bytes(file), work.decoding());
        } catch (IOException | ImageException e) {
            String why = e instanceof ImageException
                    ? String.valueOf(e.getMessage())
                    : "the image " + file + " cannot be read: " + e;
            if (work.onDamage() == OnDamage.FAIL) {
                throw new ImageException(why, e);
            }
            return new Processed<>(file, null, why);
        }
        return new Processed<>(file, run(work, file, read, end), "");
    }

    /** Only a missing file, or a local one without read permission, is skipped. Other errors say nothing about the image. */
    private static byte[] bytes(String file) throws IOException {
        try {
            return FileNames.read(file);
        } catch (IOException e) {
            boolean isUnreadable =
                    e instanceof NoSuchFileException || (e instanceof AccessDeniedException && !Storage.isUrl(file));
            if (e instanceof Guard.Outside || !isUnreadable) {
                throw new UncheckedIOException(
                        "the image " + FileNames.bare(file) + " cannot be fetched: " + e.getMessage(), e);
            }
            throw e;
        }
    }

    private static <T> Processed<T> onRaster(Work work, String name, Raster raster, Function<Picture, T> end) {
        return new Processed<>(name, run(work, name, Kernel.load().of(raster), end), "");
    }

    /** The picture is closed whatever happens; a step that fails names the image. */
    private static <T> T run(Work work, String name, Picture read, Function<Picture, T> end) {
        Picture picture = read;
        try {
            for (ImageStep step : work.steps()) {
                picture = picture.apply(step);
            }
            return end.apply(picture);
        } catch (ImageException e) {
            throw new ImageException("the image " + name + ": " + e.getMessage(), e);
        } finally {
            picture.close();
        }
    }

    private static Saved save(Work work, Picture picture, Target place, boolean overwrites) {
        String target = place.file();
        String ending = target.substring(target.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
        byte[] encoded = OutputFiles.encode(picture, ending, place.quality(), work.refusesLoss());
        try {
            return OutputFiles.write(target, encoded, overwrites, "save to another directory, or call overwrite()");
        } catch (IOException e) {
            throw new ImageException("the file " + target + " cannot be written: " + e.getMessage(), e);
        }
    }
}
