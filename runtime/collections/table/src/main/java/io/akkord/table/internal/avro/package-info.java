/** Avro container files as tables. Only the table module imports this package. Records are safe to share; all else belongs to one thread. */
package io.akkord.table.internal.avro;
