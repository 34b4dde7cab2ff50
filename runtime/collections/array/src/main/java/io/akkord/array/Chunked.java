package io.akkord.array;

import io.akkord.api.Graph;
import io.akkord.api.OpenGraph;
import io.akkord.api.Results;
import io.akkord.api.Session;
import io.akkord.api.Task;
import io.akkord.array.internal.expr.Lowering;
import io.akkord.array.internal.expr.Node;
import io.akkord.array.internal.expr.Rechunking;
import io.akkord.array.internal.kernel.Rearrangement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Represents a lazy n-dimensional array that is divided into chunks, like a Dask array.
 *
 * <p>Operations build an expression, and {@link #compute(Session)} runs a graph with tasks for the required chunks.
 * Chains of elementwise operations and a final reduction are fused into one pass over memory. Obtain arrays from
 * {@link Create} or {@link Randoms}, and open and write files with {@link ChunkedArrays}.
 *
 * <p>Shapes, types and broadcasting follow NumPy. Incompatible shapes cause an {@link IllegalArgumentException} when
 * you build the expression. Instances are immutable and thread-safe.
 *
 * <pre>{@code
 * Chunked x = Randoms.seeded(42).normal(10_000, 10_000);
 * double mean = x.plus(x.transpose()).mean().computeScalar(akkord);
 * }</pre>
 */
public final class Chunked
        implements Arithmetic, Functions, Reducible, Statistics, Indexable, Shapeable, Neighbourhoods {

    private final Node node;

    private Chunked(Node node) {
        this.node = node;
    }

    /** Wraps an expression node. */
    static Chunked of(Node node) {
        return new Chunked(node);
    }

    Node node() {
        return node;
    }

    /** Returns the element type. */
    public DType dtype() {
        return node.dtype();
    }

    /** Returns the division of this array into chunks. */
    public Chunks chunks() {
        return node.chunks();
    }

    /** Returns the length of each axis. */
    public long[] shape() {
        return node.chunks().shape();
    }

    /** Returns the number of axes. */
    public int rank() {
        return node.chunks().rank();
    }

    /** Returns the number of elements. */
    public long size() {
        return node.chunks().size();
    }

    /** Returns the total size of the elements in bytes. */
    public long bytes() {
        return size() * dtype().bytes();
    }

    /**
     * Returns this array with regular chunks of the given lengths.
     *
     * <p>Rechunking is lazy and copies elements between chunks. Smaller chunks reduce the memory that each task needs,
     * but increase the number of tasks.
     *
     * <pre>{@code
     * Chunked byRows = Create.zeros(100_000, 500).rechunk(1_000, -1);
     * }</pre>
     *
     * @param chunk one length per axis, or a single length for all axes; -1 selects an entire axis
     */
    public Chunked rechunk(int... chunk) {
        return rechunk(Chunks.regular(shape(), chunk));
    }

    /**
     * Returns this array with other chunks. If one task would have to combine too many pieces, rechunking uses several
     * stages to bound memory usage.
     *
     * @param chunks the new chunks, which must have this array's shape; unchanged chunks add no tasks
     */
    public Chunked rechunk(Chunks chunks) {
        return of(Rechunking.rechunk(node, chunks));
    }

    /** Returns one task per chunk in row-major order, for use in other graphs. */
    public List<Task<Block>> tasks() {
        return new Lowering(List.of(node)).all(node);
    }

    /**
     * Returns a task that assembles the entire array into one block. Compute the task under a graph name to make the
     * computation resumable.
     *
     * <p>The entire result must fit into one Java array and into one worker's memory.
     *
     * <pre>{@code
     * Block total = akkord.compute("total", Create.arange(1_000_000).sum().task());
     * }</pre>
     *
     * @see #tasks()
     */
    public Task<Block> task() {
        return whole(this, tasks());
    }

    private static Task<Block> whole(Chunked array, List<Task<Block>> tasks) {
        if (tasks.size() == 1) {
            return tasks.getFirst();
        }
        return Task.combine(Rearrangement::assemble, Task.literal(assembly(array)), Task.gather(tasks));
    }

    private static Rearrangement.Assembly assembly(Chunked array) {
        int[] shape = Arrays.stream(array.shape()).mapToInt(Math::toIntExact).toArray();
        Shapes.size(shape);
        List<int[]> at = new ArrayList<>();
        for (int chunk = 0; chunk < array.chunks().count(); chunk++) {
            at.add(Arrays.stream(array.chunks().region(chunk).from())
                    .mapToInt(Math::toIntExact)
                    .toArray());
        }
        return new Rearrangement.Assembly(shape, at);
    }

    /**
     * Returns one graph for several named arrays. The chunks of each array become the outputs {@code NAME/0},
     * {@code NAME/1} and so on.
     */
    public static Graph graph(java.util.Map<String, Chunked> arrays) {
        Lowering lowering =
                new Lowering(arrays.values().stream().map(Chunked::node).toList());
        java.util.Map<String, Task<?>> outputs = new java.util.LinkedHashMap<>();
        arrays.forEach((name, array) -> {
            List<Task<Block>> tasks = lowering.all(array.node());
            for (int chunk = 0; chunk < tasks.size(); chunk++) {
                outputs.put(name + "/" + chunk, tasks.get(chunk));
            }
        });
        return new Graph(outputs);
    }

    /**
     * Assembles the entire array from computed chunks, such as the outputs of {@link #graph}.
     *
     * @param chunk a function that returns the block for a chunk number
     */
    public Block assemble(java.util.function.IntFunction<Block> chunk) {
        List<Block> blocks = java.util.stream.IntStream.range(0, chunks().count())
                .mapToObj(chunk)
                .toList();
        return blocks.size() == 1 ? blocks.getFirst() : Rearrangement.assemble(assembly(this), blocks);
    }

    /**
     * Computes the entire array and blocks until the result is available.
     *
     * <p>The result must fit into one Java array, although intermediate arrays may be larger than memory. Reduce or
     * slice a larger result first, or write it with {@link ChunkedArrays}. Each call submits a new graph, so use
     * {@link #compute(Session, Chunked...)} to share work between results, or {@link ChunkedArrays#named} to resume
     * after a crash.
     *
     * <pre>{@code
     * long[] squares = Create.arange(5).square().compute(akkord).longs();
     * }</pre>
     */
    public Block compute(Session session) {
        return compute(session, this).getFirst();
    }

    /**
     * Computes several arrays in one graph that shares their common subexpressions, and blocks until all results are
     * available.
     *
     * @return one block per array, in argument order
     */
    public static List<Block> compute(Session session, Chunked... arrays) {
        Lowering lowering =
                new Lowering(Arrays.stream(arrays).map(Chunked::node).toList());
        List<Task<Block>> tasks = new ArrayList<>();
        for (Chunked array : arrays) {
            tasks.add(whole(array, lowering.all(array.node())));
        }
        return session.compute(tasks);
    }

    /**
     * Computes all chunks and keeps them on the workers while the graph is open. This method blocks and reports
     * failures like {@link #compute(Session)}.
     *
     * <p>Cache an array that several computations use, as with {@code persist} in Dask.
     *
     * <pre>{@code
     * try (OpenGraph graph = akkord.open()) {
     *     Chunked squares = Create.arange(1_000).square().cache(graph);
     *     Block largest = squares.max().compute(graph);
     *     Block total = squares.sum().compute(graph);
     * }
     * }</pre>
     *
     * @param graph the graph that holds the chunks until it is closed
     * @return an array backed by the stored chunks, for use with {@link #compute(OpenGraph)} on the same graph
     */
    public Chunked cache(OpenGraph graph) {
        return Persisted.of(this, graph);
    }

    /**
     * Same as {@link #cache}. Code that is stored with graphs links to this name.
     *
     * @hidden
     */
    public Chunked persist(OpenGraph graph) {
        return cache(graph);
    }

    /**
     * Computes the entire array within an open graph, where it can use {@linkplain #cache cached} chunks. This
     * method blocks.
     */
    public Block compute(OpenGraph graph) {
        return Results.await(graph.submit(task()).result());
    }

    /**
     * Computes an array with a single element and returns that element, with true converted to 1. This method blocks.
     *
     * <p>Conversion to a double can round longs above 2^53. Use {@code compute(session).longs()} to obtain an exact
     * long.
     *
     * @throws IllegalArgumentException if the array does not have exactly one element
     */
    public double computeScalar(Session session) {
        if (size() != 1) {
            throw new IllegalArgumentException(
                    "can only convert an array of size 1 to a scalar; this one has shape " + Shapes.text(shape()));
        }
        return compute(session).element(0);
    }

    /** Returns the shape, element type, chunks, size and task count without computing the array. */
    @Override
    public String toString() {
        return PlanText.line(this);
    }

    /** Returns a readable plan that lists the fused operations in order, with their chunk and task counts. */
    public String explain() {
        return PlanText.plan(this);
    }

    /** Returns an SVG drawing of the chunk grid and the expression. */
    public String visualize() {
        return Drawing.svg(this);
    }
}
