/** Java values and records on their way into and out of the engine, unchanged or refused. For the library only, from any thread. */
package io.akkord.table.internal.value;
