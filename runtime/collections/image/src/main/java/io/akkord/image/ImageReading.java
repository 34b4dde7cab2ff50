package io.akkord.image;

import io.akkord.api.Operation1;
import io.akkord.api.internal.DaemonThreads;
import io.akkord.bag.internal.flow.Feed;
import io.akkord.image.internal.EncodedImage;
import io.akkord.image.raster.ImageStep;
import io.akkord.image.raster.Raster;
import io.akkord.storage.Storage;
import io.akkord.storage.StoredFile;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/** The operations that turn the files or rasters of a partition into images. */
final class ImageReading {

    /** A request to a bucket takes longer than most work on a photo, so several are under way. */
    private static final int MOST_AHEAD = 4;

    private static final long MOST_BYTES_AHEAD = 16 << 20;

    private ImageReading() {}

    private static Image withoutLayers(Image image) {
        return new Image(image.name(), EncodedImage.withoutLayers(image.name(), image.bytes()));
    }

    /**
     * Reads listed files one after the other.
     *
     * @param keepsLayers whether transparency and further pages are left for the program to decide on
     */
    record OfFiles(boolean keepsLayers) implements Operation1<Stream<StoredFile>, Stream<Image>> {
        @Override
        public Stream<Image> apply(Stream<StoredFile> files) {
            Prefetch images = new Prefetch(files.iterator());
            return StreamSupport.stream(Spliterators.spliteratorUnknownSize(images, Spliterator.ORDERED), false)
                    .map(image -> keepsLayers ? image : withoutLayers(image))
                    .onClose(() -> images.requests.forEach(request -> request.image.cancel(true)));
        }
    }

    /** Reads a file of an {@link ImageBag} and applies its steps. A damaged file fails where its image is used. */
    record OfPipeline(List<ImageStep> steps, boolean keepsLayers, Optional<String> inputs)
            implements Operation1<String, Image> {
        @Override
        public Image apply(String file) throws IOException {
            Image image = keepsLayers ? Image.read(file) : withoutLayers(Image.read(file));
            if (steps.isEmpty()) {
                return image;
            }
            Processed<Image> result = image.process(read -> read.with(steps.toArray(ImageStep[]::new)));
            return Objects.requireNonNullElseGet(
                    result.value(), () -> new Image(image.name(), EncodedImage.failingWith(result.damage())));
        }
    }

    /** Applies the steps of an {@link ImageBag} to the result of a task. */
    record OfRaster(String name, List<ImageStep> steps) implements Operation1<Raster, List<Image>> {
        @Override
        public List<Image> apply(Raster raster) {
            return List.of(Image.of(name, raster).with(steps.toArray(ImageStep[]::new)));
        }
    }

    private record Request(StoredFile file, Future<Image> image) {}

    /** Reads remote files ahead of their use, in threads that start only if there are such files. */
    private static final class Prefetch extends Feed<Image> {
        private final Storage storage = Storage.guarded();
        private final Deque<Request> requests = new ArrayDeque<>();
        private final Feed<StoredFile> files;
        private long bytesAhead;

        Prefetch(Iterator<StoredFile> files) {
            this.files = Feed.of(files);
        }

        @Override
        protected @Nullable Image advance() throws Exception {
            while (requests.size() <= MOST_AHEAD
                    && files.hasNext()
                    && Storage.isUrl(files.peek().url())
                    && bytesAhead + files.peek().size() <= MOST_BYTES_AHEAD) {
                StoredFile file = files.next();
                bytesAhead += file.size();
                FutureTask<Image> reading = new FutureTask<>(() -> Image.read(storage, file));
                requests.add(new Request(file, reading));
                DaemonThreads.start("akkord-image-read", reading);
            }
            if (requests.isEmpty()) {
                return files.hasNext() ? Image.read(storage, files.next()) : end();
            }
            Request oldest = requests.remove();
            bytesAhead -= oldest.file.size();
            try {
                return oldest.image.get();
            } catch (ExecutionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof Exception cause ? cause : e;
            }
        }
    }
}
