/** Finds the files of a version of a Delta Lake table. It is reached only as a service, by tasks on workers. */
package io.akkord.table.internal.delta;
