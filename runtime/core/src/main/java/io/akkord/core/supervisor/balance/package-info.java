/**
 * Balances one graph against the others: it shares the graph's load with them, and moves its stalled tasks to free slots. The
 * dispatcher uses these classes on the supervisor's thread, and their state is never recorded.
 */
@NullMarked
package io.akkord.core.supervisor.balance;

import org.jspecify.annotations.NullMarked;
