package io.akkord.image;

import io.akkord.api.Operation1;
import io.akkord.api.Task;
import io.akkord.api.internal.TaskSearch;
import io.akkord.array.internal.store.InputVersions;
import io.akkord.image.raster.ImageException;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import io.akkord.storage.internal.store.Location;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Writes one image to a directory. Writing it again does no harm, because the file then has the same bytes. */
record ImageWriting(String folder, String ending, int quality, boolean overwrites, boolean refusesLoss)
        implements Operation1<Image, Processed<Saved>> {

    static final String NAME_ADVICE =
            "keep the subdirectories of the images with Image.relativeTo, or rename them with Image.withName";

    @Override
    public Processed<Saved> apply(Image image) throws IOException {
        String target = Storage.resolve(folder, OutputFiles.relativeStem(image.name()) + "." + ending);
        OutputFiles.requireApart(List.of(target), List.of(image.name()));
        byte[] encoded = image.encode(ending, quality, refusesLoss);
        String remedy = "if that is from an earlier run, call overwrite(), and if it is not meant for the image "
                + image.name() + ", " + NAME_ADVICE;
        return new Processed<>(image.name(), OutputFiles.write(target, encoded, overwrites, remedy), "");
    }

    /** The names of the written files are not known yet, so this refuses any listed input that could be one of them. */
    void requireApartFromInputsOf(Task<?> bag) {
        Location output = Location.of(OutputFiles.real(folder));
        TaskSearch.find(bag, task -> true).stream()
                .map(Task::inputs)
                .distinct()
                .flatMap(List::stream)
                .flatMap(input -> input.literalValue().stream())
                .flatMap(value -> value instanceof List<?> list ? list.stream() : Stream.of(value))
                .map(value -> value instanceof StoredFile file ? file.url() : value instanceof String name ? name : "")
                .filter(file -> file.toLowerCase(Locale.ROOT).endsWith("." + ending) && isAbsolute(file))
                .filter(file -> output.contains(Location.of(OutputFiles.real(file))))
                .findFirst()
                .ifPresent(file -> {
                    throw new IllegalArgumentException("the image " + file + " is in the output directory, where it"
                            + " could be overwritten while it is read; write to a directory outside the input");
                });
    }

    private static boolean isAbsolute(String file) {
        return Storage.isUrl(file) || file.matches("(?s)([A-Za-z]:)?/.*");
    }

    /** Returns the files, and fails if two different images went to one of them. */
    static List<Saved> distinctFiles(List<Processed<Saved>> written) {
        Map<String, Processed<Saved>> first = new HashMap<>();
        for (Processed<Saved> each : written) {
            Saved saved = Objects.requireNonNull(each.value());
            Processed<Saved> other = first.putIfAbsent(saved.file(), each);
            if (other != null && !saved.equals(other.value())) {
                throw new ImageException("the images " + other.name() + " and " + each.name() + " were both written to "
                        + saved.file() + "; " + NAME_ADVICE);
            }
        }
        return written.stream()
                .map(each -> Objects.requireNonNull(each.value()))
                .toList();
    }

    /** Returns the files that a named graph has written, and refuses it if one is gone. */
    List<StoredFile> present(String graph, List<Saved> written) throws IOException {
        Map<String, StoredFile> listed = new HashMap<>();
        try {
            Storage.guarded().files(folder, Integer.MAX_VALUE).forEach(file -> listed.put(file.url(), file));
        } catch (NoSuchFileException _) {
            // The first file is reported.
        }
        List<StoredFile> files = new ArrayList<>();
        for (Saved saved : written) {
            StoredFile file = listed.get(saved.file());
            files.add(
                    file != null
                            ? file
                            : Storage.guarded()
                                    .find(saved.file())
                                    .orElseThrow(() -> InputVersions.refusal(
                                            graph, "its output " + saved.file() + " has been deleted")));
        }
        return files;
    }
}
