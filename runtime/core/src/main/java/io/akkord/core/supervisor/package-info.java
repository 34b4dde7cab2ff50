/**
 * The decisions of one graph's supervisor. {@link io.akkord.core.supervisor.GraphScheduler} is told what arrives, and returns
 * events to record and instructions to carry out after their commit. One thread at a time uses it and all classes here.
 *
 * <p>{@code Inbox} takes the reports of workers, and {@code BodyCalls} the calls of running methods. Each {@code Gate} holds back
 * tasks that wait for a timer, a signal, a limit or a recovery. {@code Dispatcher} chooses the next task and its worker, and
 * {@code Balancer} shares slots with other graphs. This policy is never recorded, but rebuilt whenever a supervisor starts.
 * All classes read the recorded state in {@code state}, and change it only through {@code Recorder}.
 */
@NullMarked
package io.akkord.core.supervisor;

import org.jspecify.annotations.NullMarked;
