package io.akkord.execution.result;

import io.akkord.api.internal.scratch.Holds;
import io.akkord.api.internal.scratch.ScratchFile;
import io.akkord.execution.value.ValueCodec;
import io.akkord.execution.value.encoded.EncodedValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One result that the worker holds, as its value, as its encoded bytes, or only as the file that it was spilled to.
 * Readers take no lock. Changes do, for a few instructions only; files are read and written outside it, so a release
 * never waits for a disk.
 */
final class HeldResult {

    /** What a result looked like at one moment. */
    record View(
            @Nullable ResultSnapshot value,
            byte @Nullable [] encoded,
            @Nullable SpillFile file) {

        boolean isInMemory() {
            return value != null || encoded != null;
        }

        boolean isReleased() {
            return !isInMemory() && file == null;
        }
    }

    private static final View RELEASED = new View(null, null, null);

    private final MemoryAccount account;
    private final String graph;
    private final long size;
    private final long heapBytes;
    private final @Nullable Holds files;
    private volatile View view;
    private volatile long usedNanos;
    private volatile boolean isUsed;
    private boolean isEncodedPart;
    private boolean isOffered;
    private boolean isReleaseDeferred;

    /** Bytes of the value when it is encoded here; negative while that is not known. */
    private volatile long sizeHere;

    private HeldResult(MemoryAccount account, String graph, long size, View view, List<ScratchFile> files) {
        this.account = account;
        this.graph = graph;
        this.size = size;
        this.sizeHere = size;
        this.view = view;
        if (files.isEmpty()) {
            this.files = null;
            this.heapBytes = size;
        } else {
            this.files = new Holds();
            // Of one that is gone, the first reader finds out.
            this.files.add(files);
            this.heapBytes = size - files.stream().mapToLong(ScratchFile::size).sum();
        }

        if (size >= Spiller.LEAST_BYTES) {
            usedNanos = System.nanoTime();
        }
    }

    static HeldResult ofValue(
            MemoryAccount account, String graph, ResultSnapshot value, long size, List<ScratchFile> files) {
        return new HeldResult(account, graph, size, new View(value, null, null), files).enter();
    }

    static HeldResult ofBytes(MemoryAccount account, String graph, byte[] encoded) {
        return new HeldResult(account, graph, encoded.length, new View(null, encoded, null), List.of()).enter();
    }

    static HeldResult ofFile(MemoryAccount account, String graph, SpillFile file) {
        account.enteredDisk(file.digest().size());
        return new HeldResult(account, graph, file.digest().size(), new View(null, null, file), List.of());
    }

    static HeldResult ofPart(MemoryAccount account, String graph, byte[] encoded) {
        HeldResult held = new HeldResult(account, graph, encoded.length, new View(null, encoded, null), List.of());
        held.isEncodedPart = true;
        return held.enter();
    }

    /** Whether it is the copy of a part that is kept as bytes. Such copies share spill files. */
    boolean isEncodedPart() {
        return isEncodedPart;
    }

    private HeldResult enter() {
        account.enteredMemory(this);
        return this;
    }

    String graph() {
        return graph;
    }

    /** Bytes of the encoded result. */
    long size() {
        return size;
    }

    /** Its value was decoded here, perhaps into classes that have changed, and so may have other bytes than it came with. */
    HeldResult cameEncoded() {
        sizeHere = -1;
        return this;
    }

    /** Bytes that the codec makes of its value. */
    long sizeOf(ResultSnapshot value, ValueCodec codec) {
        if (sizeHere < 0) {
            sizeHere = value.measure(codec).digest().size();
        }
        return sizeHere;
    }

    /** Those of them that are not in files of blobs. */
    long heapBytes() {
        return heapBytes;
    }

    /** Whether it has blobs in files or is too large for an array. Once spilled, such a result is decoded for each reader. */
    boolean isStreamed() {
        return hasBlobs() || size > EncodedValue.MOST_IN_ARRAY;
    }

    boolean hasBlobs() {
        return files != null;
    }

    private void releaseFiles() {
        if (files != null) {
            files.close();
        }
    }

    /**
     * It is used now. Of small ones that is not noted: they stay in memory, and their readers would wait for one another.
     *
     * @return whether it is large and was used before
     */
    boolean touch() {
        if (size < Spiller.LEAST_BYTES) {
            return false;
        }
        boolean wasUsed = isUsed;
        isUsed = true;
        usedNanos = System.nanoTime();
        return wasUsed;
    }

    /** What is gained by spilling it: large ones first, and those unused for long. */
    double weight(long nowNanos) {
        return (double) heapBytes * Math.max(1, nowNanos - usedNanos);
    }

    View view() {
        return view;
    }

    /** Keeps the decoded value, in place of the bytes if they are in memory. */
    synchronized void decoded(ResultSnapshot.Shared decoded) {
        View before = view;
        if (before.isReleased() || before.value() instanceof ResultSnapshot.Shared) {
            return;
        }
        if (!before.isInMemory()) {
            account.enteredMemory(this);
        }
        sizeHere = before.value() == null ? -1 : sizeHere;
        view = new View(decoded, null, before.file());
    }

    /** Keeps only the file; false if nothing is in memory any more, and a new file is then of no use. */
    synchronized boolean spilled(SpillFile written) {
        View before = view;
        if (!before.isInMemory()) {
            return false;
        }
        account.leftMemory(this);
        if (before.file() == null) {
            account.enteredDisk(written.digest().size());
        }
        view = new View(null, null, written);
        releaseFiles();
        return true;
    }

    /** Defers its release until {@link #withdraw}. */
    synchronized void offer() {
        isOffered = true;
    }

    synchronized void withdraw() {
        isOffered = false;
        releaseIfDeferred();
    }

    /** Releases it if it is kept only for other workers. */
    synchronized void releaseIfDeferred() {
        if (isReleaseDeferred) {
            isOffered = false;
            release();
        }
    }

    /** Gives everything up; a second time it does nothing. */
    synchronized void release() {
        isReleaseDeferred = isOffered;
        if (isOffered) {
            return;
        }
        View before = view;
        view = RELEASED;
        releaseFiles();
        if (before.isInMemory()) {
            account.leftMemory(this);
        }
        if (before.file() != null) {
            account.leftDisk(before.file().digest().size());
            before.file().delete();
        }
    }
}
