/** What a client does to single tasks of a graph: cancels them, and has them run after all. For the scheduler and its thread. */
package io.akkord.core.supervisor.futures;
