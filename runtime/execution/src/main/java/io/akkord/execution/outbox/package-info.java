/**
 * Adds requests to the transaction of an application, through its own JDBC connection. Sessions use these classes in
 * the thread of the transaction.
 */
@NullMarked
package io.akkord.execution.outbox;

import org.jspecify.annotations.NullMarked;
