/** A supervisor's decisions on timers, signals, results of other graphs and schedules. For the scheduler's thread. */
package io.akkord.core.supervisor.waits;
