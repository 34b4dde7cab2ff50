package io.akkord.api;

import io.akkord.api.scratch.Holds;
import io.akkord.api.scratch.Provisions;
import java.nio.file.Path;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What a worker gives the operations that it runs: disk, memory, and the files that they may reach. Safe for use by several threads. */
public final class TaskEnvironment {
    private static final ThreadLocal<@Nullable Bound> BOUND = new ThreadLocal<>();

    private record Bound(TaskEnvironment environment, Holds holds) {}

    /** Ends the binding of an environment to a thread. */
    public interface Binding extends AutoCloseable {
        @Override
        void close();
    }

    private static final class OfProcess {
        static final TaskEnvironment ENVIRONMENT = new TaskEnvironment(Provisions.ofThisProcess());
    }

    private final Provisions given;
    private final IntSupplier idleSlots;

    /** For runtimes. */
    public TaskEnvironment(Provisions given) {
        this(given, () -> given.limits().slots() - 1);
    }

    /** For runtimes that know how many of their slots are idle. */
    public TaskEnvironment(Provisions given, IntSupplier idleSlots) {
        this.given = given;
        this.idleSlots = idleSlots;
    }

    /**
     * That of the worker whose task this thread runs. Any other thread, also in an inline session, gets that of the process: a folder
     * in {@code java.io.tmpdir}, half as much memory as the heap has, and all files.
     */
    public static TaskEnvironment current() {
        Bound bound = BOUND.get();
        return bound == null ? OfProcess.ENVIRONMENT : bound.environment();
    }

    /** Makes it the current one of this thread, such as one that a task has started, until the binding is closed. */
    public Binding bind() {
        return bind(new Holds());
    }

    /** For runtimes: as {@link #bind()}; the blobs that the thread makes or is given meanwhile are among these holds. */
    public Binding bind(Holds holds) {
        Bound before = BOUND.get();
        BOUND.set(new Bound(this, holds));
        return () -> BOUND.set(before);
    }

    /** For runtimes: those of this thread. */
    public static Holds holds() {
        Bound bound = BOUND.get();
        return bound == null ? new Holds() : bound.holds();
    }

    /** A private folder for temporary files. Who makes one deletes it; what is left goes with the worker, or with the next after a crash. */
    public Path scratch() {
        return given.scratch();
    }

    /**
     * For collections: the path or URL of a durable folder in the checkpoint store, which all workers share. Whoever writes a file
     * there has to delete it. In an inline session the folder ends with the process.
     */
    public String stateFolder() {
        return given.stateFolder();
    }

    /** Bytes that all running operations together may fill before they spill: {@code akkord.worker.working-memory}. */
    public long workingMemory() {
        return given.limits().workingMemory();
    }

    /** How many operations run at a time. */
    public int slots() {
        return given.limits().slots();
    }

    /** How many slots have no task at this moment. An operation may use as many further threads, but the slots are not reserved. */
    public int idleSlots() {
        return idleSlots.getAsInt();
    }

    /** Absolute folders and URLs below which tables and bags may read and write, {@code *} for all: {@code akkord.files.allow}. */
    public List<String> allowedFiles() {
        return given.limits().allowedFiles();
    }

    /** The worker's one object of a class, such as a pool of connections: made when first asked for, closed when the worker ends. */
    public <T extends AutoCloseable> T shared(Class<T> type, Supplier<T> maker) {
        return given.shared(type, maker);
    }

    /** Says that an operation has moved so many bytes to disk for lack of working memory; the worker's log tells the user. */
    public void spilled(long bytes) {
        given.spilled(bytes);
    }

    /** All that was {@linkplain #spilled spilled} since the worker started. */
    public long spilledBytes() {
        return given.spilledBytes();
    }
}
