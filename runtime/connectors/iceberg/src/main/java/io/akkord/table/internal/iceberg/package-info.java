/** Finds the files of a version of an Apache Iceberg table. It is reached only as a service, by tasks on workers. */
package io.akkord.table.internal.iceberg;
