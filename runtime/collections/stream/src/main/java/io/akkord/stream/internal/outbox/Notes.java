package io.akkord.stream.internal.outbox;

import io.akkord.api.internal.StateCodec;
import io.akkord.api.internal.bytes.PackedWriter;
import io.akkord.stream.internal.store.StateFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;

/**
 * What an attempt to deliver an entry has decided before it calls the sink. The sink may then accept the call although the
 * attempt is never recorded, and a later attempt could not find these facts out again. Each note is a file that is created
 * once, so competing attempts agree.
 */
record Notes(StateFolder folder, String output, Entry entry) {

    /**
     * Records that a sink has rejected in one call.
     *
     * @param indexes their places in the entry
     * @param letters is empty if the stream keeps no dead letters
     */
    record Rejection(List<Integer> indexes, String example, Optional<Segment> letters) {}

    /** The time tells the entry from one that had its number before the journal was restored. */
    private String file(String kind) {
        return StateFolder.outputFile(
                entry.batch(),
                HexFormat.of().formatHex(output.getBytes(StandardCharsets.UTF_8)) + "-"
                        + Long.toHexString(entry.millis()) + "-" + kind);
    }

    /** The number of the entry's first piece, for which the sink is asked only once. */
    long firstNumber(long next, Callable<Long> ofSink) throws Exception {
        String file = file(Long.toHexString(next));
        if (!folder.has(file)) {
            folder.write(file, new PackedWriter().signed(ofSink.call()).toBytes());
        }
        return folder.read(file).signed();
    }

    /** The rejections of a piece, in their order. */
    List<Rejection> rejections(long number) throws IOException {
        List<Rejection> all = new ArrayList<>();
        while (folder.has(fileOf(number, all.size()))) {
            all.add(read(fileOf(number, all.size())));
        }
        return all;
    }

    /** Returns the rejection that holds, which another attempt may have noted. */
    Rejection add(long number, int place, Rejection rejection) throws IOException {
        folder.write(fileOf(number, place), StateCodec.current().encodeState(rejection, new HashSet<>()));
        return read(fileOf(number, place));
    }

    private String fileOf(long number, int place) {
        return file(Long.toHexString(number) + "-" + Integer.toHexString(place));
    }

    private Rejection read(String file) throws IOException {
        return (Rejection) Objects.requireNonNull(
                StateCodec.current().decodeState(folder.read(file).rest()));
    }
}
