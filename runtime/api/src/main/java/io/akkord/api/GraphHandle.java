package io.akkord.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * A graph that was submitted. Losing the handle does not stop the graph: {@link Session#attach} gets it back, from any
 * process. Safe for use by several threads.
 *
 * @param <T> type of the single output, or of the map of outputs by name
 */
public interface GraphHandle<T> {

    GraphId id();

    /** The state now, asked of the supervisor. */
    CompletionStage<GraphStatus> status();

    /**
     * Where each task stands, inputs before what reads them. A large graph is read in pages while it goes on. What waits for the
     * result of a {@link Task#flatMap} is listed once that has returned its tasks.
     */
    default CompletionStage<List<TaskStatus>> tasks() {
        throw new UnsupportedOperationException(
                getClass().getName() + " does not implement tasks(); take one that a session gave");
    }

    /** Calls the listener whenever the state has changed, at most ten times a second, on a thread of the session. */
    void onProgress(Consumer<GraphStatus> listener);

    /**
     * The output, once every requested output is durable. Fails with {@link TaskFailedException}, {@link
     * GraphCancelledException} or {@link GraphDamagedException}.
     */
    CompletionStage<T> result();

    /** Waits for the {@link #result()}. What went wrong is thrown as by {@link Session#compute(Task)}. */
    default T await() {
        return Results.await(result());
    }

    /**
     * The result of one task that has a key, or is an output; waits until it is recorded. Outputs stay. A large result of any
     * other task goes when no task of the graph needs it any more, and this fails with {@link GraphNotFoundException}: make
     * the task an output, or {@link Task#checkpointed()}. It fails in the same way for a key that a {@code flatMap} has yet to add.
     */
    CompletionStage<Object> result(String key);

    /**
     * Accepts that operations which the graph still has to run have other code on the workers than when it was submitted:
     * from now on that code is theirs. What is recorded stays. Completes when the journal holds it; fails with {@link
     * GraphRejectedException} if nothing has changed, if the workers differ among each other, or if a lambda has changed.
     *
     * @param by who accepts it; the journal keeps it
     */
    CompletionStage<GraphStatus> acceptChanged(String by);

    /**
     * Gives a graph whose code was sent the code of this program instead, for example after a bug was fixed. Changed operations are then
     * accepted as by {@link #acceptChanged}. Tasks that are running begin again with the new code. Fails with {@link
     * GraphRejectedException} if the graph has completed or was cancelled, or if the graph or this session sends no code.
     *
     * @param by who asks for it; the journal keeps it
     */
    default CompletionStage<GraphStatus> replaceCode(String by) {
        return CompletableFuture.failedStage(
                new GraphRejectedException("this session sends no code, so it has none to give to graph " + id()));
    }

    /** What an operator says about a replay that has left out a call with an effect. */
    enum Resolution {
        /** The new call is the recorded one, so it gets the recorded answer and does not run. */
        SAME_CALL,
        /** The replay may go on without the recorded call. Its effect is not undone, and the new call runs. */
        ABANDON_CALL
    }

    /**
     * Resumes a task whose {@linkplain Session#current() replay} has diverged; the status names both calls. Completes when the
     * journal holds the decision, and fails with {@link GraphRejectedException} if no replay has stopped.
     *
     * @param by who decides; the journal keeps it
     */
    default CompletionStage<GraphStatus> resolveDivergence(Resolution resolution, String by) {
        return CompletableFuture.failedStage(new GraphRejectedException("no replay of graph " + id() + " has stopped"));
    }

    /**
     * Resumes a graph that has failed. Its failed tasks run again with the same {@linkplain EffectToken tokens}, and so does what
     * waited for them. What is recorded stays. Completes when the journal holds it; ask for the {@link #result()} again then. Fails with
     * {@link GraphRejectedException} if the graph has not failed, or if a part that would be resumed has been cleaned up.
     *
     * @param by who asks for it; the journal keeps it
     */
    default CompletionStage<GraphStatus> retry(String by) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement retry");
    }

    /**
     * The last value that a task of the graph has {@linkplain Session#expose exposed} under a name; empty if there is none yet. It is
     * still there when the graph has ended. Asking does not wake a graph that waits.
     */
    default <S> CompletionStage<Optional<S>> exposed(String name, Class<S> type) {
        throw new UnsupportedOperationException(getClass().getName() + " does not implement exposed");
    }

    /** Ends the graph at once and without clean-up. Running tasks are interrupted. Completes when the journal holds it. */
    default CompletionStage<GraphStatus> terminate(String reason) {
        return cancel(reason);
    }

    /**
     * Cancels the graph. Running tasks are interrupted. If the graph has {@linkplain Task#onCancel clean-up tasks}, or a task that has
     * had effects through {@link Session#current()}, it runs until these have cleaned up. Completes when the journal holds the end, or
     * after ten seconds of clean-up.
     */
    CompletionStage<GraphStatus> cancel(String reason);
}
