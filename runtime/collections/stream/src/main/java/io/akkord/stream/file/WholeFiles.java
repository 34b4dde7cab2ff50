package io.akkord.stream.file;

import io.akkord.api.Experimental;
import io.akkord.storage.Storage;
import io.akkord.stream.connect.Range;
import io.akkord.stream.connect.Source;
import io.akkord.stream.internal.source.UntimedSurvey;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Reads each file of a directory and its subdirectories as one record. The value of the record has the bytes as they
 * are stored, and its key has the absolute path or URL in UTF-8. Its timestamp is the modification time, except in a
 * bucket, where it is empty. Obtain this source from {@link Folder#wholeFiles}.
 *
 * <pre>{@code
 * RecordStream<Integer> sizes = Streams.in(akkord)
 *     .files(Folder.of("photos").matching("*.jpg").wholeFiles())
 *     .map(file -> file.bytes().length);
 * }</pre>
 *
 * <p>Each file is a split, and its offsets count the versions of the file. A delivered file that is renamed, or whose
 * content or modification time changes, fails the stream. With {@link io.akkord.stream.StreamOptions#acceptingRepeatedFiles()},
 * it is delivered again. Delivered files may be removed. A file that is
 * larger than an eighth of the worker's heap, or than 1 GiB, fails the stream.
 *
 * @param folder the directory, the selection of files, and the number of bytes per batch
 * @param settleMillis how long a file must stay unchanged, as described for {@link #withSettleTime}
 */
@Experimental
public record WholeFiles(Folder folder, long settleMillis) implements Source {

    /** Creates a source, rejecting a settle time that is negative or longer than a day. */
    public WholeFiles {
        if (settleMillis < 0 || settleMillis > Duration.ofDays(1).toMillis()) {
            throw new IllegalArgumentException(
                    "the settle time must be between zero and one day, but is " + settleMillis + " ms");
        }
    }

    /**
     * Returns a copy that reads a file on a disk or in HDFS once it has seen the file unchanged for the given time. The
     * default is 5 seconds. A file whose size is a multiple of 4,096 bytes, which includes an empty file, waits twelve
     * times as long, because a stalled copy usually has such a size. Objects in a bucket never wait, and neither does
     * a stream that runs with {@code untilEnd()}.
     *
     * @param time longer than any pause of the programs that write the files, or zero if files appear atomically
     * @throws IllegalArgumentException if the time is negative or longer than a day
     */
    public WholeFiles withSettleTime(Duration time) {
        return new WholeFiles(folder, time.toMillis());
    }

    /**
     * Returns a copy that reads up to the given number of bytes per batch, but at least one file. The default is 32
     * MiB.
     *
     * @throws IllegalArgumentException if the size is not positive
     */
    public WholeFiles withBatchBytes(long bytes) {
        return new WholeFiles(folder.withBatchBytes(bytes), settleMillis);
    }

    @Override
    public String name() {
        return "whole files " + folder.path();
    }

    @Override
    public String describe(Range range) {
        return Storage.resolve(folder.path(), range.split());
    }

    @Override
    public List<Range> survey(Map<String, Range> last, boolean isFinal) throws IOException {
        return survey(new UntimedSurvey(last, isFinal));
    }

    @Override
    public List<Range> survey(Survey survey) throws IOException {
        return new WholeFilesSurvey(this, survey).ranges();
    }

    @Override
    public void read(Range range, Receiver each) throws Exception {
        if (range.from() < range.to()) {
            new WholeFile(this, range).read(each);
        }
    }

    @Override
    public void requireKept(Range range, long records) throws IOException {
        new WholeFile(this, range).requireKept();
    }
}
