/** Users' Java functions in the engine. For the library only; a function runs in the thread of the task that has bound it. */
package io.akkord.table.internal.function;
