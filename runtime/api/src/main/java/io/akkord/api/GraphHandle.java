package io.akkord.api;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Provides access to the result and status of a submitted graph, and lets you cancel or resume the graph. Discarding a
 * handle does not stop the graph, and any process can obtain a new handle from {@link Session#attach}. Handles are
 * thread-safe.
 *
 * <pre>{@code
 * GraphHandle<Integer> handle = akkord.submit("length-1", Task.call(String::length, "tea"));
 * handle.onProgress(status -> System.out.println(status.recorded() + "/" + status.tasks()));
 * int length = handle.await();
 * }</pre>
 *
 * @param <T> the type of the graph's only output, or of the map from output names to values
 */
public interface GraphHandle<T> {

    /** Returns the id of the graph. */
    GraphId id();

    /**
     * Requests the current status of the graph.
     *
     * <pre>{@code
     * GraphStatus status = Results.await(akkord.attach("order-7").status());
     * boolean finished = status.state().isFinal();
     * }</pre>
     *
     * @return a stage that completes without waiting for the graph to finish, or fails with
     *     {@link GraphNotFoundException} if the graph is unknown
     * @see #onProgress
     */
    CompletionStage<GraphStatus> status();

    /**
     * Requests the status of every task, with each task listed after its inputs. A large graph is read in pages while
     * it keeps running. Tasks that depend on a {@link Task#flatMap} appear only after its operation has returned.
     */
    CompletionStage<List<TaskStatus>> tasks();

    /**
     * Registers a listener for changes of the graph's status. The listener runs on a thread of the session, at most ten
     * times per second.
     */
    void onProgress(Consumer<GraphStatus> listener);

    /**
     * Returns a stage that completes with the graph's result once every requested output is durable. The stage can fail
     * with {@link TaskFailedException}, {@link GraphCancelledException} or {@link GraphDamagedException}.
     */
    CompletionStage<T> result();

    /**
     * Blocks until the graph's {@link #result()} is available and returns it.
     *
     * <p>The wait has no timeout. If a task fails, its original exception is the cause of the
     * {@link TaskFailedException}.
     *
     * @throws TaskFailedException if a task that the result depends on has failed
     * @throws GraphCancelledException if the graph was cancelled before it had a result. A method that catches its
     *     cancellation and returns still gives the graph a result, although the graph ends as {@code CANCELLED}.
     * @throws AkkordException if the calling thread is interrupted; the thread's interrupt flag stays set
     * @see Task#within
     */
    default T await() {
        return Results.await(result());
    }

    /**
     * Returns a stage that completes with the result of one task once that task is recorded.
     *
     * <p>Outputs remain available, but a large intermediate result is released when no task needs it anymore. The stage
     * then fails with {@link GraphNotFoundException}. To keep such a result, make the task an output or mark it
     * {@link Task#checkpointed()}. The stage also fails with that exception if a {@code flatMap} has not added the key
     * yet.
     *
     * @param key the key of a task or the name of an output
     */
    CompletionStage<Object> result(String key);

    /**
     * Lets the graph continue with operations whose code has changed on the workers since submission. Recorded results
     * are kept, and the remaining tasks run the new code.
     *
     * <p>The stage completes when the decision is recorded in the journal. It fails with {@link GraphRejectedException}
     * if no code has changed, the workers have different versions, or a lambda has changed. A changed lambda needs {@link #acceptChanged(Map, String)}.
     *
     * @param by the name of the person or system that accepts the change, which is recorded in the journal
     */
    CompletionStage<GraphStatus> acceptChanged(String by);

    /**
     * Accepts changed code as {@link #acceptChanged(String)} does, and names the successors of the lambdas that the workers
     * no longer find. The graph's status gives each such lambda an id and lists its candidates, which are the lambdas of
     * the same class with the same signature. A successor receives the values that the previous lambda has captured.
     *
     * <p>The stage also fails with {@link GraphRejectedException} if a lambda that still has to run gets none of its
     * candidates.
     *
     * @param successors a candidate, such as {@code Shop.java:12}, for the id of each lambda. Ids that the graph does not
     *     have are ignored
     * @param by the name of the person or system that accepts the change, which is recorded in the journal
     */
    default CompletionStage<GraphStatus> acceptChanged(Map<String, String> successors, String by) {
        return acceptChanged(by);
    }

    /**
     * Replaces the code that was uploaded with the graph by the code of this program, for example to fix a bug. Changed
     * operations are accepted as by {@link #acceptChanged(String)}, and running tasks restart with the new code.
     *
     * <p>The stage fails with {@link GraphRejectedException} if the graph has completed or was cancelled. It also fails
     * if the graph has no uploaded code or this session uploads none.
     *
     * @param by the name of the requester, which is recorded in the journal
     */
    default CompletionStage<GraphStatus> replaceCode(String by) {
        return CompletableFuture.failedStage(new GraphRejectedException(
                "this session sends no code, so it cannot replace the code of graph " + id()));
    }

    /** Specifies how to continue a workflow that waits for an operator. */
    enum Resolution {
        /** Treats the new call as the recorded call. The new call returns the recorded result and does not run. */
        SAME_CALL,
        /** Continues without the recorded call and runs the new call. The effect of the recorded call is not undone. */
        ABANDON_CALL,
        /**
         * Gives up the effect that the graph's status names as holding up a handler or a saga. The effect fails and is
         * interrupted, so it may or may not have happened.
         */
        ABANDON_EFFECT
    }

    /**
     * Resumes a task whose {@linkplain Session#current() replay} has diverged from its recorded calls. The graph's
     * status shows the recorded call and the new call. The stage completes when the decision is recorded, and fails
     * with {@link GraphRejectedException} if no replay has stopped.
     *
     * @param resolution whether the new call takes the recorded result or runs as a different call
     * @param by the name of the person or system that decides, which is recorded in the journal
     */
    default CompletionStage<GraphStatus> resolveDivergence(Resolution resolution, String by) {
        return CompletableFuture.failedStage(new GraphRejectedException("no replay of graph " + id() + " has stopped"));
    }

    /**
     * Resumes a failed graph. The failed tasks run again with the same {@linkplain EffectToken effect tokens}, followed
     * by the tasks that depend on them. Recorded results are kept.
     *
     * <p>The stage completes when the request is recorded in the journal. Call {@link #result()} again afterward to
     * obtain the new outcome. The stage fails with {@link GraphRejectedException} if the graph has not failed, or if
     * cleanup has already run for tasks that would be resumed.
     *
     * <p>The attempt counts of the failed tasks are reset. A named child workflow is a separate graph, so resume the
     * child before its parent. By default, a failed named graph can be resumed for 30 days.
     *
     * <pre>{@code
     * GraphHandle<String> order = akkord.attach("order-7", String.class);
     * Results.await(order.retry("alice"));
     * String receipt = order.await();
     * }</pre>
     *
     * @param by the name of the requester, which is recorded in the journal
     * @see #replaceCode
     */
    CompletionStage<GraphStatus> retry(String by);

    /**
     * Runs a workflow method that is running or has failed again from one of its steps. That step and all later ones
     * run anew with new {@linkplain EffectToken effect tokens}, and nothing is undone, so call {@link #previewReset}
     * first. Signals that the workflow received after that point are delivered again.
     *
     * <p>The stage completes when the reset is recorded in the journal. It fails with {@link GraphRejectedException}
     * if the workflow has completed or was cancelled, if one of the later effects is still running, or if a
     * {@link Saga} has undone an earlier step.
     *
     * @param step the name of a step that the outermost workflow has called, or of a signal that it has waited for. Add
     *     a number, as in {@code charge#2}, if the name occurs several times
     * @param by the name of the requester, which is recorded in the journal
     */
    CompletionStage<GraphStatus> reset(String step, String by);

    /**
     * Requests the effects that have run from a step on, and that a {@link #reset} may therefore repeat. It changes nothing,
     * and its stage fails in the same cases as that of the reset.
     */
    CompletionStage<List<String>> previewReset(String step);

    /**
     * Requests the latest value that a task has {@linkplain Session#expose exposed} under the name, or empty if there
     * is none. The value remains available after the graph has finished. This request does not reactivate a passivated
     * graph.
     *
     * <pre>{@code
     * Optional<String> step = Results.await(akkord.attach("order-7").exposed("step", String.class));
     * }</pre>
     *
     * @param name the name that the task passed to {@link Session#expose}
     * @param type the class of the exposed value
     */
    <S> CompletionStage<Optional<S>> exposed(String name, Class<S> type);

    /**
     * Requests one additional run of a {@linkplain Session#schedule(String, Schedule, Task) schedule}, whose due time is
     * the present. Unless the schedule allows {@linkplain Schedule#withOverlap overlapping runs}, the run waits for the
     * earlier ones.
     *
     * <p>The stage completes when the run has started, so that you can attach to it. If the run has to wait for an
     * earlier one, the stage completes when the request is recorded in the journal, and the run's graph does not exist
     * yet. The stage fails with {@link GraphRejectedException} if this graph is not a running schedule, is paused, or
     * already has 1,000 waiting runs.
     *
     * <pre>{@code
     * GraphId run = Results.await(akkord.attach("nightly").trigger("alice"));
     * Object result = akkord.attach(run, Object.class).await();
     * }</pre>
     *
     * @param by the name of the requester, which is recorded in the journal
     * @return a stage with the id of the run
     */
    CompletionStage<GraphId> trigger(String by);

    /**
     * Requests the runs of a {@linkplain Session#schedule(String, Schedule, Task) schedule} for its past times in a
     * range. They use the schedule's current task and start oldest first, one after another unless the schedule allows
     * {@linkplain Schedule#withOverlap overlapping runs}. A run whose {@linkplain Schedule#runOf id} is still taken does
     * not run again, so {@linkplain Session#delete delete} a run first to repeat it.
     *
     * <p>The stage completes when the request is recorded in the journal, which may be before the runs exist. It fails
     * with {@link GraphRejectedException} in the same cases as {@link #trigger}, if the range contains no scheduled time
     * or a future one, and if more than 1,000 runs would then be waiting. It also fails if a run in the range
     * exists with other tasks or code; the missing runs then start nevertheless.
     *
     * @param from the start of the range, inclusive
     * @param to the end of the range, inclusive
     * @param by the name of the requester, which is recorded in the journal
     * @return a stage with the ids of all runs in the range, oldest first
     */
    CompletionStage<List<GraphId>> backfill(Instant from, Instant to, String by);

    /**
     * Stops the graph immediately, interrupts its running tasks, and skips all cleanup. The stage completes when the
     * termination is recorded in the journal.
     *
     * <p>This method is equivalent to {@code akkord cancel --force}. Prefer {@link #cancel} for a workflow that has to
     * compensate its completed steps.
     */
    default CompletionStage<GraphStatus> terminate(String reason) {
        return cancel(reason);
    }

    /**
     * Cancels the graph and interrupts its running tasks. The graph first runs its
     * {@linkplain Task#onCancel cleanup tasks}, and lets methods that have run effects through
     * {@link Session#current()} compensate them. The stage completes when the end of the graph is recorded, or after
     * ten seconds if cleanup is still running.
     *
     * <p>Callers that wait for the result receive a {@link GraphCancelledException}, unless the workflow method catches
     * that exception and returns a value, which they then receive. If a cleanup fails, the graph's status reports the
     * failure. A named graph keeps its name, so {@linkplain Session#delete delete} the graph before you reuse the name.
     *
     * @see #terminate
     */
    CompletionStage<GraphStatus> cancel(String reason);

    /**
     * Changes the pool, the priority or the weight of an unfinished graph. Children and runs that it starts afterward
     * inherit the new values. Running tasks are not interrupted.
     *
     * @param change the new values; those that are not set stay as they are
     * @param by who makes the change, for the journal
     * @return the status once the change is recorded. The stage fails with {@link GraphRejectedException} if the graph has
     *     ended, its owner may not use the pool, or the caller may not change the graph.
     */
    @Experimental
    CompletionStage<GraphStatus> reassign(Sharing change, String by);
}
